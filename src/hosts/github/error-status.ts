/** The HTTP status in an error of Octokit; undefined for any other error. */
export function getOctokitStatus(error: unknown): unknown {
  return (error as { status?: unknown } | null)?.status;
}
