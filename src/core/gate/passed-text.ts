/** The description of a gate's success. */
export function passedText(duration: string, clusters: string): string {
  return `Healthy for ${duration} on ${clusters}`;
}

/** True for a text of `passedText`. A gate can have any name, so the command `wait` recognizes a gate's success by its text. */
export function isPassedText(description: string): boolean {
  return /^Healthy for \w+ on /.test(description);
}
