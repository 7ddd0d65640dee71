/** A token, if it can stand in a header. */
export function usableToken(value: string, refuse: (why: string) => never): string {
  return /^[\x21-\x7e]+$/.test(value) ? value : refuse("no token");
}
