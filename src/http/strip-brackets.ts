/** A URL has an IPv6 address in brackets, which sockets and address parsers do not accept. */
export function stripBrackets(hostname: string): string {
  return hostname.replace(/^\[(.*)\]$/, "$1");
}
