/** The description of a gate's success. */
export function passedText(duration: string, clusters: string): string {
  return `Healthy for ${duration} on ${clusters}`;
}

/** A gate can have any name, so `wait` knows its success by the text. */
export function isPassedText(description: string): boolean {
  return /^Healthy for \w+ on /.test(description);
}
