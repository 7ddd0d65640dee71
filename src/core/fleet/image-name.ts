// The board's page imports this file and runs in a browser, so the file must not import Node's modules.

/** `shop` for `ghcr.io/acme/shop`. */
export function getShortImageName(name: string): string {
  return name.slice(name.lastIndexOf("/") + 1);
}
