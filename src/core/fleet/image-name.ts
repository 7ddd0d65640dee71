// The board's page imports this, so it must need nothing of Node.

/** `shop` for `ghcr.io/acme/shop`. */
export function shortImageName(name: string): string {
  return name.slice(name.lastIndexOf("/") + 1);
}
