import { type Address, linkTo } from "../address.ts";
import { AppLines } from "./app-lines.tsx";
import { type BoardProps, Headline } from "./headline.tsx";
import { replaceAddress } from "./navigation.ts";

/** `address` is what the reader has typed, and `answered` what the view is about. They differ until the next answer. */
export function Board({ view, address, answered, isCurrent }: BoardProps & { answered: Address }) {
  const { page, pages, clusters } = view;
  const { cluster } = address;
  return (
    <>
      <div class="heading front">
        <Headline view={view} address={answered} isCurrent={isCurrent} />
        <form class="row" onSubmit={(event) => event.preventDefault()}>
          {(clusters.length > 0 || cluster !== undefined) && <ClusterMenu clusters={clusters} address={address} />}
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

function ClusterMenu({ clusters, address: { cluster = "", find = "" } }: { clusters: readonly string[]; address: Address }) {
  return (
    <select
      aria-label="Cluster"
      value={cluster}
      onChange={(event) => replaceAddress({ cluster: event.currentTarget.value, find })}
    >
      {[...new Set(["", ...clusters, cluster])].map((it) => (
        <option key={it} value={it}>
          {it || "All clusters"}
        </option>
      ))}
    </select>
  );
}

function Filter({ address: { cluster = "", find = "" } }: { address: Address }) {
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
      onInput={(event) => replaceAddress({ cluster, find: event.currentTarget.value })}
    />
  );
}
