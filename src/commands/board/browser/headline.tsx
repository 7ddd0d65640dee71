import { type BoardAddress, toHref, getStateSearchText } from "../address.ts";
import type { BoardView } from "../views.ts";
import { StateBadge, needsAttention, type BadgeState, getStateLabel } from "./state-badge.tsx";
import { countNoun } from "./texts.tsx";

export interface FrontPageProps {
  readonly view: BoardView;
  readonly address: BoardAddress;
  /** False if the view, or a part of it, may be out of date. */
  readonly isCurrent: boolean;
}

/** The page's first line shows whether anything is wrong. It counts all pages, including the folded bundles. */
export function PageHeadline({ view, address, isCurrent }: FrontPageProps) {
  const { counts, unlistedCount } = view;
  const [state, text] = summarizeApps(view, address.find === undefined ? "app" : "matching app");
  return (
    <div>
      <h1 class="verdict">
        <StateBadge state={isCurrent ? state : "unknown"} text={isCurrent ? text : `Last known: ${text}`} />
      </h1>
      <p class="row soft" id="counts">
        <span>
          {address.cluster === undefined ? "Apps by stage" : `Apps on ${address.cluster}`}
          {address.namespace && `, in ${address.namespace}`}
        </span>
        {counts.length > 1 &&
          counts.map((it) => (
            <a key={it.state} href={toHref({ ...address, page: "", find: getStateSearchText(it.state) })}>
              <StateBadge state={it.state} text={`${it.count} ${getStateLabel(it.state).toLowerCase()}`} />
            </a>
          ))}
      </p>
      {counts.length === 0 && <p>Search by app name, namespace, stage, cluster, version or state.</p>}
      {unlistedCount > 0 && (
        <p class="soft">Some apps may be missing: the cluster list is incomplete for {countNoun(unlistedCount, "stage")}.</p>
      )}
    </div>
  );
}

function summarizeApps({ counts, caveats = [], blocks = [] }: BoardView, noun: string): readonly [BadgeState, string] {
  const countApps = (predicate: (state: BadgeState) => boolean) =>
    counts.reduce((sum, it) => sum + (predicate(it.state) ? it.count : 0), 0);
  const total = countApps((it) => it !== "removed");
  const allPrefix = total > 2 ? "All " : "";
  /** "1 of 5 apps needs", or "All 5 apps are". */
  const formatCount = (count: number, singular: string, plural: string) =>
    `${count < total ? `${count} of ` : allPrefix}${countNoun(total, noun)} ${count === 1 ? singular : plural}`;
  const [worst] = counts;
  if (worst === undefined) return ["unknown", "No matching apps"];
  const { state, count } = worst;
  if (blocks.length > 0) {
    // Apps that are behind are only waiting for the block to end, so they are not counted.
    const unhealthyCount = countApps((it) => needsAttention(it) && it !== "behind");
    const others =
      unhealthyCount === 0 ? "" : ` and ${countNoun(unhealthyCount, noun)} ${unhealthyCount === 1 ? "needs" : "need"} attention`;
    return ["failed", `${countNoun(blocks.length, "GitRepo")} ${blocks.length === 1 ? "is" : "are"} blocked${others}`];
  }
  if (state === "removed") return [state, `${countNoun(count, noun)} removed`];
  if (needsAttention(state)) return [state, `${formatCount(countApps(needsAttention), "needs", "need")} attention`];
  const text = `${formatCount(count, "is", "are")} ${state}`;
  return state === "deployed" && caveats.length > 0
    ? ["unready", `${text}, with ${countNoun(caveats.length, "warning")}`]
    : [state, text];
}

const caveatsShown = 3;

export function CaveatList({ caveats = [] }: { caveats: BoardView["caveats"] }) {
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
