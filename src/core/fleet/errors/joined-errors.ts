// From version 0.17, Fleet's Job continues after a bundle that it cannot read or write, and joins the errors with newlines.

/** Separates the errors in one line. A semicolon would be ambiguous, because errors contain semicolons. */
export const errorSeparator = " • ";

/** The folder that could not be read. */
const folderPrefix = /^([^\s:][^:\n]{0,500}): (?=failed to process bundle: )/;
/** The folder or bundle at the start of any other error. Prefixes of git and Helm, such as "fatal:", do not match. */
const locationPrefix = /^(?!(?:error|fatal|warning|remote|hint|ssh|yaml|template): )([-\w./]{1,500}): (?=\S)/i;
/** The errors that name their folder themselves. */
const errorWithPath = /^(?:invalid path glob|failed walking path|checking for bundle in path) /;

export interface LocatedError {
  /** The folder or bundle that the error is about; "" if the error's text names the folder. Untrusted. */
  readonly location: string;
  readonly error: string;
}

/** Splits a Job's message into its errors, each of which may have several lines. null if the message is not such a list. */
export function splitJoinedErrors(text: string): readonly LocatedError[] | null {
  const errors: { location: string; error: string }[] = [];
  for (const line of text.split("\n")) {
    const [prefix = "", name = ""] = folderPrefix.exec(line) ?? locationPrefix.exec(line) ?? [];
    const last = errors.at(-1);
    if (prefix !== "" || errorWithPath.test(line)) errors.push({ location: name, error: line.slice(prefix.length) });
    else if (last === undefined) return null;
    else last.error += `\n${line}`;
  }
  return errors.length > 1 || folderPrefix.test(text) ? errors : null;
}
