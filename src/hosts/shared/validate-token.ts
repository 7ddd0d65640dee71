/** Returns the token if it is valid in an HTTP header. */
export function validateToken(value: string, reject: (reason: string) => never): string {
  return /^[\x21-\x7e]+$/.test(value) ? value : reject("no token");
}
