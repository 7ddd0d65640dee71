import { oneLine } from "../../text/one-line.ts";

// From version 0.17, Fleet's Job goes on after a bundle that it cannot read or write, and joins the errors with line ends.

/** Stands between the errors in one line. A semicolon would not do, because errors have their own. */
export const betweenErrors = " • ";

/** The folder that could not be read. */
const folder = /^([^\s:][^:\n]{0,500}): (?=failed to process bundle: )/;
/** A folder or a bundle before any other error. The labels in the output of git and Helm are neither. */
const place = /^(?!(?:error|fatal|warning|remote|hint|ssh|yaml|template): )([-\w./]{1,500}): (?=\S)/i;
/** The errors that name their folder themselves. */
const ofPath = /^(?:invalid path glob|failed walking path|checking for bundle in path) /;

export interface PlacedError {
  /** "" if the error names it. */
  readonly place: string;
  readonly error: string;
}

/** Parts the text of a Job into its errors, each of which may have several lines. null if it is no such text. */
export function joinedErrors(text: string): readonly PlacedError[] | null {
  const errors: { place: string; error: string }[] = [];
  for (const line of text.split("\n")) {
    const [start = "", name = ""] = folder.exec(line) ?? place.exec(line) ?? [];
    const last = errors.at(-1);
    if (start !== "" || ofPath.test(line)) errors.push({ place: oneLine(name), error: line.slice(start.length) });
    else if (last === undefined) return null;
    else last.error += `\n${line}`;
  }
  return errors.length > 1 || folder.test(text) ? errors : null;
}
