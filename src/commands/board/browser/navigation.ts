import { useEffect, useState } from "preact/hooks";
import { type BoardAddress, toHref, parseBoardAddress } from "../address.ts";

const readCurrentAddress = () => parseBoardAddress(new URLSearchParams(location.search));

/** Changes the address without a new entry in the browser's history. */
export function replaceAddress(address: BoardAddress): void {
  history.replaceState(null, "", toHref(address));
  dispatchEvent(new PopStateEvent("popstate"));
}

/** The address of the page. Links between views are ordinary links, which a plain click follows without a reload. */
export function useAddress(): BoardAddress {
  const [address, setAddress] = useState(readCurrentAddress);
  useEffect(() => {
    const onClick = (event: MouseEvent) => {
      const link = (event.target as Element).closest("a")?.getAttribute("href") ?? "";
      if (!link.startsWith("./") || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
      event.preventDefault();
      history.pushState(null, "", link);
      setAddress(readCurrentAddress());
    };
    const cleanup = new AbortController();
    addEventListener("click", onClick, { signal: cleanup.signal });
    addEventListener("popstate", () => setAddress(readCurrentAddress()), { signal: cleanup.signal });
    return () => cleanup.abort();
  }, []);
  return address;
}
