const movedHost = "moved.";

/** A receiver's URL after it has moved. */
export function movedUrl(url: string): string {
  return url.replace("https://", `https://${movedHost}`);
}

/** The receiver at a URL, and whether the URL is its new address. */
export function receiverAt(url: string): { receiver: string; isMoved: boolean } {
  const { host } = new URL(url);
  const isMoved = host.startsWith(movedHost);
  return { receiver: isMoved ? host.slice(movedHost.length) : host, isMoved };
}
