import { type Address, linkTo } from "../address.ts";
import type { BoardView } from "../views.ts";
import { Mark, wordOf } from "./marks.tsx";
import { replaceAddress } from "./navigation.ts";
import { Stages } from "./stage.tsx";

export function Board({ view, address }: { view: BoardView; address: Address }) {
  const { apps, counts, page, pages } = view;
  return (
    <>
      <div class="heading">
        <div>
          <h1>What runs where</h1>
          <p class="row" id="counts">
            {counts.map(({ state, count }) => (
              <Mark key={state} state={state} text={`${count} ${wordOf(state).toLowerCase()}`} />
            ))}
            {counts.length === 0 && "No app matches. Try a part of a GitRepo's name, a namespace, a target or a state."}
          </p>
        </div>
        <Filter find={address.find ?? ""} />
      </div>
      <ul class="apps">
        {apps.map(({ namespace, name, stages }) => (
          <li class="card app" key={stages[0]?.app}>
            <div class="app-name">
              <h2>
                <a href={linkTo({ app: stages[0]?.app ?? "" })}>{name}</a>
              </h2>
              <p class="soft">{namespace}</p>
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

function Filter({ find }: { find: string }) {
  // The address has no spaces at its ends, so the field is set only if it says something else.
  const follow = (input: HTMLInputElement | null) => {
    if (input !== null && input.value.trim() !== find) input.value = find;
  };
  return (
    <input
      ref={follow}
      type="search"
      aria-label="Filter apps"
      placeholder="Filter by name, target or state"
      onInput={(event) => replaceAddress({ find: event.currentTarget.value })}
    />
  );
}
