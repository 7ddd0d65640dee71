import { cut, ellipsis, lengthOf } from "../template/cut.ts";

/** `spec.template.spec.containers[0].resources.requests:`, with its last two parts as a group. */
const fieldPath = /(?<=^| )(?:spec|metadata)(?:\.[\w[\]]+)+\.([\w[\]]+\.[\w[\]]+)(?=:)/g;

/**
 * Cuts an error to at most `max` code points. An error begins with where it happened and ends with its cause, so the start of
 * a field's path goes first, and then the middle of the text.
 */
export function cutToCause(error: string, max: number): string {
  if (lengthOf(error) <= max) return error;
  const short = error.replaceAll(fieldPath, `${ellipsis}$1`);
  if (lengthOf(short) <= max) return short;
  // The first part names the bundle, or says that the error is an old one.
  const firstPart = Math.min(short.indexOf(": ") + 4, Math.ceil(max / 2));
  const start = cut(short, Math.max(firstPart, Math.ceil(max / 3))).replace(/ \S{1,12}…$/u, ` ${ellipsis}`);
  const points = Array.from(short);
  const end = points.slice(points.length - max + lengthOf(start)).join("");
  // Half words beside the gap are dropped, unless they are long.
  return `${start}${end.replace(/^\S{1,12}(?= )/u, "")}`;
}
