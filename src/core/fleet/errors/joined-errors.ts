// From version 0.17, Fleet's Job goes on after a bundle that it cannot read or write, and joins the errors with line ends.

/** Separates the errors in one line. A semicolon would be ambiguous, because errors contain semicolons. */
export const betweenErrors = " • ";

/** The folder that could not be read. */
const folder = /^([^\s:][^:\n]{0,500}): (?=failed to process bundle: )/;
/** The folder or bundle at the start of any other error. Prefixes of git and Helm, such as "fatal:", do not match. */
const place = /^(?!(?:error|fatal|warning|remote|hint|ssh|yaml|template): )([-\w./]{1,500}): (?=\S)/i;
/** The errors that name their folder themselves. */
const ofPath = /^(?:invalid path glob|failed walking path|checking for bundle in path) /;

export interface PlacedError {
  /** The folder or bundle that the error is about; "" if the error's text names the folder. Untrusted. */
  readonly place: string;
  readonly error: string;
}

/** Splits a Job's message into its errors, each of which may have several lines. null if the message is not such a list. */
export function joinedErrors(text: string): readonly PlacedError[] | null {
  const errors: { place: string; error: string }[] = [];
  for (const line of text.split("\n")) {
    const [start = "", name = ""] = folder.exec(line) ?? place.exec(line) ?? [];
    const last = errors.at(-1);
    if (start !== "" || ofPath.test(line)) errors.push({ place: name, error: line.slice(start.length) });
    else if (last === undefined) return null;
    else last.error += `\n${line}`;
  }
  return errors.length > 1 || folder.test(text) ? errors : null;
}
