import { type BoardAddress, toHref } from "../address.ts";
import { AppLines } from "./app-lines.tsx";
import { type FrontPageProps, PageHeadline } from "./headline.tsx";
import { replaceAddress } from "./navigation.ts";

/** `address` is what the user has typed, and `loadedAddress` is the address of the view. They differ until the next response. */
export function FrontPage({ view, address, loadedAddress, isCurrent }: FrontPageProps & { loadedAddress: BoardAddress }) {
  const { page, pages, clusters, namespaces } = view;
  const { cluster, namespace } = address;
  return (
    <>
      <div class="heading front">
        <PageHeadline view={view} address={loadedAddress} isCurrent={isCurrent} />
        <form class="row" onSubmit={(event) => event.preventDefault()}>
          {(clusters.length > 1 || cluster !== undefined) && <Menu by="cluster" choices={clusters} address={address} />}
          {(namespaces.length > 1 || namespace !== undefined) && <Menu by="namespace" choices={namespaces} address={address} />}
          <Filter address={address} />
        </form>
      </div>

      <AppLines view={view} />
      {pages > 1 && (
        <nav class="row" aria-label="Pages">
          {page > 1 && <a href={toHref({ ...address, page: String(page - 1) })}>← Previous</a>}
          <span>
            Page {page} of {pages}
          </span>
          {page < pages && <a href={toHref({ ...address, page: String(page + 1) })}>Next →</a>}
        </nav>
      )}
    </>
  );
}

function Menu({ by, choices, address }: { by: "cluster" | "namespace"; choices: readonly string[]; address: BoardAddress }) {
  const chosen = address[by] ?? "";
  return (
    <select
      aria-label={by === "cluster" ? "Cluster" : "Namespace"}
      value={chosen}
      onChange={(event) => replaceAddress({ ...address, page: "", [by]: event.currentTarget.value })}
    >
      {[...new Set(["", ...choices, chosen])].map((it) => (
        <option key={it} value={it}>
          {it || `All ${by}s`}
        </option>
      ))}
    </select>
  );
}

function Filter({ address }: { address: BoardAddress }) {
  const { find = "" } = address;
  // The address is trimmed, so the input is overwritten only if its trimmed value differs.
  const syncInput = (input: HTMLInputElement | null) => {
    if (input !== null && input.value.trim() !== find) input.value = find;
  };
  return (
    <input
      ref={syncInput}
      type="search"
      aria-label="Filter apps"
      placeholder="Name, version or state"
      onInput={(event) => replaceAddress({ ...address, page: "", find: event.currentTarget.value })}
    />
  );
}
