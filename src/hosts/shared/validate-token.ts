/** A token, if it can stand in a header. */
export function validateToken(value: string, reject: (reason: string) => never): string {
  return /^[\x21-\x7e]+$/.test(value) ? value : reject("no token");
}
