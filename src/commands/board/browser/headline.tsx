import { type Address, linkTo, searchWordsOf } from "../address.ts";
import type { BoardView } from "../views.ts";
import { Mark, needsAttention, type State, wordOf } from "./marks.tsx";
import { counted } from "./texts.tsx";

export interface BoardProps {
  readonly view: BoardView;
  readonly address: Address;
  /** False if the view, or a part of it, may be out of date. */
  readonly isCurrent: boolean;
}

/** The page's first line says whether anything is wrong. It counts all pages, and the folded bundles too. */
export function Headline({ view, address, isCurrent }: BoardProps) {
  const { counts, unlistedCount } = view;
  const [state, text] = verdictOn(view, address.find === undefined ? "app" : "matching app");
  return (
    <div>
      <h1 class="verdict">
        <Mark state={isCurrent ? state : "unknown"} text={isCurrent ? text : `Last known: ${text}`} />
      </h1>
      <p class="row soft" id="counts">
        <span>
          {address.cluster === undefined ? "Apps by stage" : `Apps on ${address.cluster}`}
          {address.namespace && `, in ${address.namespace}`}
        </span>
        {counts.length > 1 &&
          counts.map((it) => (
            <a key={it.state} href={linkTo({ ...address, page: "", find: searchWordsOf(it.state) })}>
              <Mark state={it.state} text={`${it.count} ${wordOf(it.state).toLowerCase()}`} />
            </a>
          ))}
      </p>
      {counts.length === 0 && <p>Search by app name, namespace, stage, cluster, version or state.</p>}
      {unlistedCount > 0 && (
        <p class="soft">Some apps may be missing: the cluster list is incomplete for {counted(unlistedCount, "stage")}.</p>
      )}
    </div>
  );
}

function verdictOn({ counts, caveats = [], blocks = [] }: BoardView, noun: string): readonly [State, string] {
  const countOf = (fits: (state: State) => boolean) => counts.reduce((sum, it) => sum + (fits(it.state) ? it.count : 0), 0);
  const total = countOf((it) => it !== "removed");
  const say = (count: number, one: string, many: string) =>
    `${count < total ? `${count} of ` : total > 2 ? "All " : ""}${counted(total, noun)} ${count === 1 ? one : many}`;
  const [worst] = counts;
  if (worst === undefined) return ["unknown", "No matching apps"];
  const { state, count } = worst;
  if (blocks.length > 0) {
    // The apps that are not up to date only wait behind the block.
    const illCount = countOf((it) => needsAttention(it) && it !== "behind");
    const others = illCount === 0 ? "" : ` and ${counted(illCount, noun)} ${illCount === 1 ? "needs" : "need"} attention`;
    return ["failed", `${counted(blocks.length, "GitRepo")} ${blocks.length === 1 ? "is" : "are"} blocked${others}`];
  }
  if (state === "removed") return [state, `${counted(count, noun)} removed`];
  if (needsAttention(state)) return [state, `${say(countOf(needsAttention), "needs", "need")} attention`];
  const text = `${say(count, "is", "are")} ${state}`;
  return state === "deployed" && caveats.length > 0
    ? ["unready", `${text}, with ${counted(caveats.length, "warning")}`]
    : [state, text];
}

const caveatsShown = 3;

export function Caveats({ caveats = [] }: { caveats: BoardView["caveats"] }) {
  if (caveats.length === 0) return null;
  const lines = caveats.map(({ text, apps }) => (
    <p key={text}>
      <strong>{apps}:</strong> <bdi>{text}</bdi>
    </p>
  ));
  return (
    <div id="caveats">
      {lines.slice(0, caveatsShown)}
      {lines.length > caveatsShown && (
        <details>
          <summary>{lines.length - caveatsShown} more</summary>
          {lines.slice(caveatsShown)}
        </details>
      )}
    </div>
  );
}
