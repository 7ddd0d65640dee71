import { stagePlaceOf, stageWordIn, wordsOf } from "../../core/fleet/stage-words.ts";
import type { StageNow } from "./views.ts";

interface Staged {
  readonly name: string;
  readonly stages: readonly Pick<StageNow, "name" | "target" | "isCluster" | "clusters">[];
}

export interface Column {
  /** Equal for the usual names of one stage, such as `prod` and `production`. */
  readonly key: string;
  readonly title: string;
  /** See `StageNow.clusters`. */
  readonly clusters?: readonly string[];
}

/** Apps whose stages line up. In a table without columns, each cell names its stage. */
export interface Table<App> {
  readonly columns: readonly Column[];
  readonly apps: readonly App[];
}

/** More columns leave no room for a version, and more tables would be mostly headings. */
const columnsMax = 5;
const tablesMax = 4;

/** The column of each stage. The GitRepos `shop-prod` and `pay-prod` share one, and so does the target `production`. */
export function columnsOf({ name: app, stages }: Staged): readonly Column[] {
  const titles = stages.map(({ name, target, isCluster }) => {
    const own = wordsOf(name).filter((it) => !wordsOf(app).includes(it));
    const word = target === "" && !isCluster ? stageWordIn(own) : undefined;
    return word === undefined ? name : own.slice(word.before.length).join("-");
  });
  const choices = [
    titles.map((title) => ({ key: /\d/.test(title) ? title : `${stageWordIn([title])?.place ?? title} `, title })),
    titles.map((title) => ({ key: title, title })),
  ];
  const distinct = choices.find((columns) => new Set(columns.map((it) => it.key)).size === stages.length);
  const columns = distinct ?? stages.map(({ name }) => ({ key: name, title: name }));
  return columns.map((it, index) => ({ ...it, ...(stages[index]?.clusters && { clusters: stages[index].clusters }) }));
}

/** Divides apps into tables, the longest first. The most usual stages choose first, so that one odd app cannot upset the rest. */
export function tablesOf<App extends Staged>(apps: readonly App[]): readonly Table<App>[] {
  const alike = new Map<string, Table<App>>();
  for (const app of apps) {
    const columns = columnsOf(app);
    alike.set(JSON.stringify(columns), { columns, apps: [...(alike.get(JSON.stringify(columns))?.apps ?? []), app] });
  }
  const longestFirst = (one: Table<App>, other: Table<App>) =>
    other.apps.length - one.apps.length || other.columns.length - one.columns.length;
  const tables: Table<App>[] = [];
  for (const next of [...alike.values()].filter((it) => it.columns.length <= columnsMax).sort(longestFirst)) {
    const joined = tables.map((it) => ({ columns: merged(it.columns, next.columns), apps: [...it.apps, ...next.apps] }));
    const fitting = joined.find((it) => it.columns.length > 0);
    tables[fitting ? joined.indexOf(fitting) : tables.length] = fitting ?? next;
  }
  const kept = tables.sort(longestFirst).slice(0, tablesMax);
  const loose = { columns: [], apps: apps.filter((app) => !kept.some((it) => it.apps.includes(app))) };
  return [...kept, loose]
    .map((table) => ({ ...table, apps: apps.filter((it) => table.apps.includes(it)) }))
    .filter((it) => it.apps.length > 0);
}

/** The columns of both, in the order of both; none if they share none, disagree on the order, overlap, or are too many. */
function merged(one: readonly Column[], other: readonly Column[]): readonly Column[] {
  if (overlap(one, other) || overlap(other, one)) return [];
  const [left, right, all] = [[...one], [...other], [] as Column[]];
  const placeOf = ({ title }: Column) => stagePlaceOf(title);
  while (left[0] !== undefined && right[0] !== undefined) {
    const [ours, theirs] = [left[0], right[0]];
    const [oursWaits, theirsWaits] = [right.some((it) => it.key === ours.key), left.some((it) => it.key === theirs.key)];
    if (ours.key === theirs.key) {
      all.push(ours.title.split(" / ").includes(theirs.title) ? ours : { ...ours, title: `${ours.title} / ${theirs.title}` });
      for (const side of [left, right]) side.shift();
    } else if (oursWaits && theirsWaits) return [];
    else all.push(...(oursWaits || (!theirsWaits && placeOf(theirs) < placeOf(ours)) ? right : left).splice(0, 1));
  }
  all.push(...left, ...right);
  return all.length <= columnsMax && all.length < one.length + other.length ? all : [];
}

/** True if an app of `one` would get an empty cell under a cluster that runs it. */
function overlap(one: readonly Column[], other: readonly Column[]): boolean {
  const clusters = new Set(one.flatMap((it) => it.clusters ?? []));
  return other.some((it) => one.every(({ key }) => key !== it.key) && it.clusters?.some((name) => clusters.has(name)));
}
