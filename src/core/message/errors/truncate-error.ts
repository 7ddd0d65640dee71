import { truncate, ellipsis, countCodePoints } from "../../text/truncate.ts";
import { isPodCause } from "../../released/pod-cause.ts";
import { errorSeparator } from "../../fleet/errors/joined-errors.ts";

/** `spec.template.spec.containers[0].resources.requests:`, with its last two parts as a group. */
const fieldPath = /(?<=^| )(?:spec|metadata)(?:\.[\w[\]]+)+\.([\w[\]]+\.[\w[\]]+)(?=:)/g;

/**
 * What Kubernetes rejected: `metadata.labels: "not valid!": ` or `exceeded quota: `. A field follows its object's name, unless an
 * earlier truncation has dropped the name.
 */
const rejectedField =
  /(?:(?<=\w "[^"]{0,253}": )|(?<=^| )(?=(?:…|spec\.|metadata\.)\w))[^\s:]+: (?:(?:"(?:[^"\\]|\\.)*"|-?\d+|\[withheld\]): )?|(?<= is forbidden: )exceeded quota: /u;

/**
 * A cause up to this length is kept in preference to the object's name. A longer cause explains a rule, and its start is enough.
 */
const wholeCauseMax = 60;
const causeStartMin = 24;

/**
 * Truncates an error to at most `max` code points, and keeps its cause. The start of a field's path is dropped first. An error
 * that names a field keeps the field and its value. Any other error begins with its location and ends with its cause, so its
 * middle is dropped.
 */
export function truncateError(error: string, max: number, isFromPods = isPodCause(error)): string {
  if (countCodePoints(error) <= max) return error;
  if (isFromPods) return truncatePodCause(error, max);
  const errors = error.split(errorSeparator);
  return errors.length > 1 ? truncateErrorList(errors, max) : truncateSingleError(error, max);
}

/** The middle of a Pod's cause may name a wrong image tag. So the registry is dropped first, and then the bundle's name. */
function truncatePodCause(error: string, max: number): string {
  const short = error.replace(/(?<= image )\S+\//, "");
  return countCodePoints(short) <= max ? short : truncateSingleError(short.replace(/^[^:]*: /, ""), max);
}

/** Of the errors that do not fit, this many still show their location: the text before the first colon, such as a folder. */
const locationsMax = 2;

/**
 * Keeps the first errors whole, and only the locations of the next errors. Truncation must never put a cause after another
 * error's location.
 */
function truncateErrorList(errors: readonly string[], max: number): string {
  const formatRest = (index: number) => {
    const locations = errors.slice(index, index + locationsMax).map((it) => getErrorLocation(it) + ellipsis);
    return ["", ...locations, ...(errors.length > index + locationsMax ? [ellipsis] : [])].join(errorSeparator);
  };
  let fitting = "";
  for (let count = 1; count < errors.length; count += 1) {
    const text = errors.slice(0, count).join(errorSeparator) + formatRest(count);
    if (countCodePoints(text) > max) break;
    fitting = text;
  }
  if (fitting !== "") return fitting;
  // If the second error is about the same field, the field is not named again. That leaves more space for the first cause.
  const isRepeated = errors[0]?.includes(` ${getErrorLocation(errors[1] ?? "")}`) === true;
  const rest =
    [...(isRepeated ? [] : [formatRest(1)]), errorSeparator + ellipsis].find((it) => countCodePoints(it) <= max / 4) ?? "";
  return truncateSingleError(errors[0] ?? "", max - countCodePoints(rest)) + rest;
}

function getErrorLocation(error: string): string {
  return /^[^:]*: /.exec(error)?.[0] ?? "";
}

function truncateSingleError(error: string, max: number): string {
  if (countCodePoints(error) <= max) return error;
  const short = error.replaceAll(fieldPath, `${ellipsis}$1`);
  if (countCodePoints(short) <= max) return short;
  const found = rejectedField.exec(short);
  if (found === null) return truncateMiddle(short, max);
  // For example: `Deployment "web": ` is the location, `spec.replicas: -1: ` the field, and `must be positive` the cause.
  const location = short.slice(0, found.index);
  const cause = short.slice(found.index + found[0].length);
  // A value can be as long as a file.
  const field = countCodePoints(found[0]) + causeStartMin > max ? shortenFieldValue(found[0], max - causeStartMin) : found[0];
  const isShort = countCodePoints(cause) <= wholeCauseMax;
  const available = max - countCodePoints(field);
  const reservedForCause = isShort ? countCodePoints(cause) : causeStartMin;
  const start = shortenLocation(location, { wanted: available - reservedForCause, max: available - 1 }) + field;
  const remaining = max - countCodePoints(start);
  // A short cause often ends in a limit: "must be less than or equal to memory limit of 1Gi".
  const keepsEnd = isShort && remaining >= causeStartMin && countCodePoints(cause) > remaining;
  return truncate(start + (keepsEnd ? truncateMiddle(cause, remaining) : cause), max);
}

function shortenFieldValue(field: string, max: number): string {
  return field.replace(/^(\S+ ")(.*)": $/u, (_, start: string, value: string) => {
    return `${start}${truncate(value, Math.max(causeStartMin, max - countCodePoints(start) - 3))}": `;
  });
}

/**
 * Shortens the text before a field. The text up to the first colon names the bundle, or marks the error as old. So it is kept
 * even if it is longer than `wanted`, up to `max`, at the cost of the cause.
 */
function shortenLocation(location: string, { wanted, max }: { wanted: number; max: number }): string {
  const first = location.slice(0, location.indexOf(": ") + 2);
  if (countCodePoints(location) <= wanted) return location;
  if (countCodePoints(first) <= max) return first;
  return max < 8 ? "" : `${truncate(first, max - 1)} `;
}

function truncateMiddle(error: string, max: number): string {
  // The text up to the first colon names the bundle, or marks the error as old. It may take up to half of the space.
  const firstPart = Math.min(error.indexOf(": ") + 4, Math.ceil(max / 2));
  const start = truncate(error, Math.max(firstPart, Math.ceil(max / 3))).replace(/ \S{1,12}…$/u, ` ${ellipsis}`);
  const points = Array.from(error);
  const end = points.slice(points.length - max + countCodePoints(start)).join("");
  // Partial words next to the gap are dropped, unless they are long.
  return `${start}${end.replace(/^\S{1,12}(?= )/u, "")}`;
}
