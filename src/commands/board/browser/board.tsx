import { helmOpNameOf } from "../../../core/fleet/helm-op.ts";
import { type Address, linkTo } from "../address.ts";
import type { BoardView } from "../views.ts";
import { Mark, wordOf } from "./marks.tsx";
import { replaceAddress } from "./navigation.ts";
import { Stages } from "./stage.tsx";
import { counted } from "./texts.tsx";

export function Board({ view, address }: { view: BoardView; address: Address }) {
  const { apps, counts, page, pages, clusters, unlistedCount } = view;
  const { cluster } = address;
  return (
    <>
      <div class="heading">
        <div>
          <h1>{cluster === undefined ? "What runs where" : `What runs on ${cluster}`}</h1>
          <p class="row" id="counts">
            {counts.map(({ state, count }) => (
              <Mark key={state} state={state} text={`${count} ${wordOf(state).toLowerCase()}`} />
            ))}
            {counts.length === 0 &&
              "No app matches. Try a part of a name, a namespace, a stage, a cluster, a version or a state."}
          </p>
          {unlistedCount > 0 && (
            <p class="soft">There may be more: {counted(unlistedCount, "stage")} without a full list of clusters.</p>
          )}
        </div>
        <form class="row" onSubmit={(event) => event.preventDefault()}>
          {(clusters.length > 0 || cluster !== undefined) && <ClusterMenu clusters={clusters} address={address} />}
          <Filter address={address} />
        </form>
      </div>
      <ul class="apps">
        {apps.map(({ namespace, name, stages }) => (
          <li class="card app" key={`${stages[0]?.app} ${stages[0]?.bundle}`}>
            <div class="app-name">
              <h2>
                <a href={linkTo({ app: stages[0]?.app ?? "", bundle: stages[0]?.bundle })}>{helmOpNameOf(name) ?? name}</a>
              </h2>
              <p class="soft">{namespace}</p>
              {helmOpNameOf(name) !== null && <p class="soft">HelmOp</p>}
            </div>
            <Stages stages={stages} />
          </li>
        ))}
      </ul>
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
