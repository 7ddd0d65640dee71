import { cut, ellipsis, lengthOf } from "../../text/cut.ts";
import { isPodCause } from "../../released/pod-cause.ts";
import { betweenErrors } from "../../fleet/errors/joined-errors.ts";

/** `spec.template.spec.containers[0].resources.requests:`, with its last two parts as a group. */
const fieldPath = /(?<=^| )(?:spec|metadata)(?:\.[\w[\]]+)+\.([\w[\]]+\.[\w[\]]+)(?=:)/g;

/**
 * What Kubernetes refused: `metadata.labels: "not valid!": ` or `exceeded quota: `. A field follows its object's name, unless
 * an earlier cut has dropped that.
 */
const refused =
  /(?:(?<=\w "[^"]{0,253}": )|(?<=^| )(?=(?:…|spec\.|metadata\.)\w))[^\s:]+: (?:(?:"(?:[^"\\]|\\.)*"|-?\d+|\[withheld\]): )?|(?<= is forbidden: )exceeded quota: /u;

/**
 * A cause up to this length is kept in preference to the object's name. A longer cause explains a rule, and its start is enough.
 */
const wholeCauseMax = 60;
const causeStartMin = 24;

/**
 * Cuts an error to at most `max` code points. The start of a field's path is dropped first. An error that names a field keeps the
 * field and its value. Any other error begins with where it happened and ends with its cause, so it loses its middle.
 */
export function cutToCause(error: string, max: number, isOfPods = isPodCause(error)): string {
  if (lengthOf(error) <= max) return error;
  if (isOfPods) return cutPodCause(error, max);
  const errors = error.split(betweenErrors);
  return errors.length > 1 ? cutErrors(errors, max) : cutError(error, max);
}

/** Cuts a Pod's cause, whose middle may name a wrong image tag. So the registry is dropped first, and then the bundle's name. */
function cutPodCause(error: string, max: number): string {
  const short = error.replace(/(?<= image )\S+\//, "");
  return lengthOf(short) <= max ? short : cutError(short.replace(/^[^:]*: /, ""), max);
}

/** Of the errors that do not fit, this many still show their place: the text before the first colon, such as a folder. */
const placesMax = 2;

/** Keeps the first errors whole, and only the places of the next errors. No cut may put a cause behind another error's place. */
function cutErrors(errors: readonly string[], max: number): string {
  const restFrom = (index: number) => {
    const places = errors.slice(index, index + placesMax).map((it) => placeOf(it) + ellipsis);
    return ["", ...places, ...(errors.length > index + placesMax ? [ellipsis] : [])].join(betweenErrors);
  };
  let fitting = "";
  for (let count = 1; count < errors.length; count += 1) {
    const text = errors.slice(0, count).join(betweenErrors) + restFrom(count);
    if (lengthOf(text) > max) break;
    fitting = text;
  }
  if (fitting !== "") return fitting;
  // If the second error is about the same field, the field is not named again. That leaves more space for the first cause.
  const isRepeated = errors[0]?.includes(` ${placeOf(errors[1] ?? "")}`) === true;
  const rest = [...(isRepeated ? [] : [restFrom(1)]), betweenErrors + ellipsis].find((it) => lengthOf(it) <= max / 4) ?? "";
  return cutError(errors[0] ?? "", max - lengthOf(rest)) + rest;
}

function placeOf(error: string): string {
  return /^[^:]*: /.exec(error)?.[0] ?? "";
}

function cutError(error: string, max: number): string {
  if (lengthOf(error) <= max) return error;
  const short = error.replaceAll(fieldPath, `${ellipsis}$1`);
  if (lengthOf(short) <= max) return short;
  const found = refused.exec(short);
  if (found === null) return withoutMiddle(short, max);
  const [place, cause] = [short.slice(0, found.index), short.slice(found.index + found[0].length)];
  // A value can be as long as a file.
  const field = lengthOf(found[0]) + causeStartMin > max ? withShortValue(found[0], max - causeStartMin) : found[0];
  const isShort = lengthOf(cause) <= wholeCauseMax;
  const room = max - lengthOf(field);
  const start = shortPlace(place, { wanted: room - (isShort ? lengthOf(cause) : causeStartMin), max: room - 1 }) + field;
  // A short cause often ends in a limit: "must be less than or equal to memory limit of 1Gi".
  const left = max - lengthOf(start);
  return cut(start + (isShort && left >= causeStartMin && lengthOf(cause) > left ? withoutMiddle(cause, left) : cause), max);
}

function withShortValue(field: string, max: number): string {
  return field.replace(/^(\S+ ")(.*)": $/u, (_, start: string, value: string) => {
    return `${start}${cut(value, Math.max(causeStartMin, max - lengthOf(start) - 3))}": `;
  });
}

/**
 * Shortens the text before a field. Its first part names the bundle, or says that the error is old. So that part may be longer
 * than `wanted`, at the cost of the cause.
 */
function shortPlace(place: string, { wanted, max }: { wanted: number; max: number }): string {
  const first = place.slice(0, place.indexOf(": ") + 2);
  if (lengthOf(place) <= wanted) return place;
  if (lengthOf(first) <= max) return first;
  return max < 8 ? "" : `${cut(first, max - 1)} `;
}

function withoutMiddle(error: string, max: number): string {
  // The first part names the bundle, or says that the error is an old one.
  const firstPart = Math.min(error.indexOf(": ") + 4, Math.ceil(max / 2));
  const start = cut(error, Math.max(firstPart, Math.ceil(max / 3))).replace(/ \S{1,12}…$/u, ` ${ellipsis}`);
  const points = Array.from(error);
  const end = points.slice(points.length - max + lengthOf(start)).join("");
  // Half words beside the gap are dropped, unless they are long.
  return `${start}${end.replace(/^\S{1,12}(?= )/u, "")}`;
}
