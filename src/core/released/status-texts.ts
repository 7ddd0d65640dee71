// The command `wait` parses these texts, and it may be older or newer than the Signalman that wrote the status. So the texts
// never change, and are not in any table of labels.

/** The description of a gate's success. */
export function formatGatePassed(duration: string, clusters: string): string {
  return `Healthy for ${duration} on ${clusters}`;
}

/** True for a text of `formatGatePassed`. A gate can have any name, so `wait` recognizes a gate's success by its text. */
export function isGatePassedText(description: string): boolean {
  return /^Healthy for \w+ on /.test(description);
}

/** The start of the status of a commit that ran only together with a later commit. */
export function formatDeployedWith(shortSha: string): string {
  return `Deployed with ${shortSha}`;
}

/** The short SHA in a text of `formatDeployedWith`; undefined for any other status. */
export function parseDeployedWith(description: string): string | undefined {
  return /^Deployed with ([0-9a-f]{7})\b/.exec(description)?.[1];
}
