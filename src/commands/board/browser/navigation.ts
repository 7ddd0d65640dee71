import { useEffect, useState } from "preact/hooks";
import { type Address, linkTo, readAddress } from "../address.ts";

const here = () => readAddress(new URLSearchParams(location.search));

/** Changes the address without a new entry in the browser's history. */
export function replaceAddress(address: Address): void {
  history.replaceState(null, "", linkTo(address));
  dispatchEvent(new PopStateEvent("popstate"));
}

/** The address of the page. Links between views are ordinary links, which a plain click follows without a reload. */
export function useAddress(): Address {
  const [address, setAddress] = useState(here);
  useEffect(() => {
    const onClick = (event: MouseEvent) => {
      const link = (event.target as Element).closest("a")?.getAttribute("href") ?? "";
      if (!link.startsWith("./") || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
      event.preventDefault();
      history.pushState(null, "", link);
      setAddress(here());
    };
    const over = new AbortController();
    addEventListener("click", onClick, { signal: over.signal });
    addEventListener("popstate", () => setAddress(here()), { signal: over.signal });
    return () => over.abort();
  }, []);
  return address;
}
