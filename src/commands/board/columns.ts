import { getStageNameRank, findStageWord, splitNameWords } from "../../core/fleet/stage-names.ts";
import type { StageView } from "./views.ts";

interface AppWithStages {
  readonly name: string;
  readonly stages: readonly Pick<StageView, "name" | "target" | "isCluster" | "clusters">[];
}

export interface StageColumn {
  /** Equal for the usual names of one stage, such as `prod` and `production`. */
  readonly key: string;
  readonly title: string;
  /** See `StageView.clusters`. */
  readonly clusters?: readonly string[];
}

/** Apps whose stages line up. In a table without columns, each cell names its stage. */
export interface StageTable<App> {
  readonly columns: readonly StageColumn[];
  readonly apps: readonly App[];
}

/** More columns leave no room for a version, and more tables would be mostly headings. */
const columnsMax = 5;
const tablesMax = 4;

/** The column of each stage. The GitRepos `shop-prod` and `pay-prod` share one, and so does the target `production`. */
export function getStageColumns({ name: app, stages }: AppWithStages): readonly StageColumn[] {
  // The title of a stage that is named after its GitRepo starts at the stage word: `shop-prod-eu` gives `prod-eu`.
  const titles = stages.map(({ name, target, isCluster }) => {
    const stageWords = splitNameWords(name).filter((it) => !splitNameWords(app).includes(it));
    const word = target === "" && !isCluster ? findStageWord(stageWords) : undefined;
    return word === undefined ? name : stageWords.slice(word.before.length).join("-");
  });
  // Keys by rank let `prod` and `production` share a column. If two stages of this app would share one, the titles are the keys.
  const choices = [
    titles.map((title) => ({ key: /\d/.test(title) ? title : `${findStageWord([title])?.rank ?? title} `, title })),
    titles.map((title) => ({ key: title, title })),
  ];
  const distinct = choices.find((columns) => new Set(columns.map((it) => it.key)).size === stages.length);
  const columns = distinct ?? stages.map(({ name }) => ({ key: name, title: name }));
  return columns.map((it, index) => ({ ...it, ...(stages[index]?.clusters && { clusters: stages[index].clusters }) }));
}

/**
 * Groups apps into tables, the longest first. The most common stages are placed first, so that one unusual app does not change
 * the layout of the rest.
 */
export function groupIntoTables<App extends AppWithStages>(apps: readonly App[]): readonly StageTable<App>[] {
  const byColumns = new Map<string, StageTable<App>>();
  for (const app of apps) {
    const columns = getStageColumns(app);
    const key = JSON.stringify(columns);
    byColumns.set(key, { columns, apps: [...(byColumns.get(key)?.apps ?? []), app] });
  }
  const longestFirst = (one: StageTable<App>, other: StageTable<App>) =>
    other.apps.length - one.apps.length || other.columns.length - one.columns.length;
  const tables: StageTable<App>[] = [];
  for (const next of [...byColumns.values()].filter((it) => it.columns.length <= columnsMax).sort(longestFirst)) {
    const joined = tables.map((it) => ({ columns: mergeColumns(it.columns, next.columns), apps: [...it.apps, ...next.apps] }));
    // `mergeColumns` returns no columns if the two tables do not fit together.
    const fitting = joined.find((it) => it.columns.length > 0);
    if (fitting === undefined) tables.push(next);
    else tables[joined.indexOf(fitting)] = fitting;
  }
  const kept = tables.sort(longestFirst).slice(0, tablesMax);
  const leftover = { columns: [], apps: apps.filter((app) => !kept.some((it) => it.apps.includes(app))) };
  return [...kept, leftover]
    .map((table) => ({ ...table, apps: apps.filter((it) => table.apps.includes(it)) }))
    .filter((it) => it.apps.length > 0);
}

/**
 * Merges two lists of columns, keeping the order of each: [dev, prod] and [staging, prod] give [dev, staging, prod]. Empty if
 * they share no column, disagree on the order, overlap, or are too many.
 */
function mergeColumns(one: readonly StageColumn[], other: readonly StageColumn[]): readonly StageColumn[] {
  if (hasClusterOverlap(one, other) || hasClusterOverlap(other, one)) return [];
  const left = [...one];
  const right = [...other];
  const merged: StageColumn[] = [];
  while (left[0] !== undefined && right[0] !== undefined) {
    const nextLeft = left[0];
    const nextRight = right[0];
    if (nextLeft.key === nextRight.key) {
      const hasTitle = nextLeft.title.split(" / ").includes(nextRight.title);
      merged.push(hasTitle ? nextLeft : { ...nextLeft, title: `${nextLeft.title} / ${nextRight.title}` });
      left.shift();
      right.shift();
      continue;
    }
    // A column that also comes later in the other list must wait until that list reaches it.
    const mustLeftWait = right.some((it) => it.key === nextLeft.key);
    const mustRightWait = left.some((it) => it.key === nextRight.key);
    if (mustLeftWait && mustRightWait) return [];
    const isRightEarlier = getStageNameRank(nextRight.title) < getStageNameRank(nextLeft.title);
    const source = mustLeftWait || (!mustRightWait && isRightEarlier) ? right : left;
    merged.push(...source.splice(0, 1));
  }
  merged.push(...left, ...right);
  const sharesColumn = merged.length < one.length + other.length;
  return sharesColumn && merged.length <= columnsMax ? merged : [];
}

/** True if an app of `one` would get an empty cell under a cluster that runs it. */
function hasClusterOverlap(one: readonly StageColumn[], other: readonly StageColumn[]): boolean {
  const clusters = new Set(one.flatMap((it) => it.clusters ?? []));
  return other.some((it) => one.every(({ key }) => key !== it.key) && it.clusters?.some((name) => clusters.has(name)));
}
