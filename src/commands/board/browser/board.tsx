import { type Address, linkTo } from "../address.ts";
import { AppLines } from "./app-lines.tsx";
import { type BoardProps, Headline } from "./headline.tsx";
import { replaceAddress } from "./navigation.ts";

/** `address` is what the reader has typed, and `answered` what the view is about. They differ until the next answer. */
export function Board({ view, address, answered, isCurrent }: BoardProps & { answered: Address }) {
  const { page, pages, clusters, namespaces } = view;
  const { cluster, namespace } = address;
  return (
    <>
      <div class="heading front">
        <Headline view={view} address={answered} isCurrent={isCurrent} />
        <form class="row" onSubmit={(event) => event.preventDefault()}>
          {(clusters.length > 1 || cluster !== undefined) && <Menu by="cluster" choices={clusters} address={address} />}
          {(namespaces.length > 1 || namespace !== undefined) && <Menu by="namespace" choices={namespaces} address={address} />}
          <Filter address={address} />
        </form>
      </div>

      <AppLines view={view} />
      {pages > 1 && (
        <nav class="row" aria-label="Pages">
          {page > 1 && <a href={linkTo({ ...address, page: String(page - 1) })}>← Previous</a>}
          <span>
            Page {page} of {pages}
          </span>
          {page < pages && <a href={linkTo({ ...address, page: String(page + 1) })}>Next →</a>}
        </nav>
      )}
    </>
  );
}

function Menu({ by, choices, address }: { by: "cluster" | "namespace"; choices: readonly string[]; address: Address }) {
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

function Filter({ address }: { address: Address }) {
  const { find = "" } = address;
  // The address has no spaces at its ends, so the field is set only if it says something else.
  const follow = (input: HTMLInputElement | null) => {
    if (input !== null && input.value.trim() !== find) input.value = find;
  };
  return (
    <input
      ref={follow}
      type="search"
      aria-label="Filter apps"
      placeholder="Name, version or state"
      onInput={(event) => replaceAddress({ ...address, page: "", find: event.currentTarget.value })}
    />
  );
}
