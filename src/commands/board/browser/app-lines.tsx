import { helmOpNameOf, objectNameOf } from "../../../core/fleet/helm-op.ts";
import { errorOf, joinCauses } from "../../../core/history/questions/cause-parts.ts";
import { listNames } from "../../../core/message/sentences/names.ts";
import { duration } from "../../explain/duration.ts";
import { linkTo } from "../address.ts";
import { type Column, columnsOf, type Table, tablesOf } from "../columns.ts";
import type { BoardView, ListedApp, StageNow } from "../views.ts";
import { Cell, looksOf } from "./cell.tsx";
import { Caveats } from "./headline.tsx";
import { needsAttention, toneOf, wordOf } from "./marks.tsx";
import { LastChange, Standing } from "./stage.tsx";
import { counted, Since, Time } from "./texts.tsx";
import { Blocks } from "./blocks.tsx";

/** The apps of a page, one line each. Those in trouble come before all others, whichever table they belong to. */
export function AppLines({ view: { apps, caveats, blocks } }: { view: BoardView }) {
  const tables = tablesOf(apps);
  const only = (fits: (app: ListedApp) => boolean) =>
    tables.map((it) => ({ ...it, apps: it.apps.filter(fits) })).filter((it) => it.apps.length > 0);
  const isTroubled = (app: ListedApp) => app.stages.some((it) => needsAttention(it.state));
  const rankOf = (table: Table<ListedApp>) => apps.findIndex((it) => it === table.apps[0]);
  const troubled = only(isTroubled).sort((one, other) => rankOf(one) - rankOf(other));
  const isCalm = (app: ListedApp) => !isTroubled(app) && !app.isFolded;
  // One table has its news at the top. Among several, the news of the second would be below all of the first.
  const isNews = (app: ListedApp) =>
    tables.length > 1 && (app.hasChangedToday ?? app.stages.some((it) => it.state === "deploying"));
  const foldedCount = apps.filter((it) => it.isFolded).length;
  const drawn = (some: readonly Table<ListedApp>[]) => some.map((it, index) => <Lines key={index} table={it} />);
  return (
    <div class="apps">
      <Blocks blocks={blocks} />
      {drawn(troubled)}
      <Caveats caveats={caveats} />
      {drawn(only((it) => isCalm(it) && isNews(it)))}
      {drawn(only((it) => isCalm(it) && !isNews(it)))}
      {foldedCount > 0 && (
        <details id="folded">
          <summary>{counted(foldedCount, "bundle")} with only CRDs or configuration</summary>
          <div class="apps">{drawn(only((it) => it.isFolded === true))}</div>
        </details>
      )}
      {apps.some((app) => app.stages.some((it) => it.ownVersion?.isSetInValues ?? it.pending?.deployed?.isSetInValues)) && (
        <p class="soft" id="footnote">
          * Set in Helm values. The chart might not use this value.
        </p>
      )}
    </div>
  );
}

function Lines({ table: { columns, apps } }: { table: Table<ListedApp> }) {
  return (
    <div class={`lines columns-${columns.length}`}>
      <div class="titles" aria-hidden="true">
        <span>App</span>
        <div class="cells">
          {columns.map(({ key, title }) => (
            <span key={key} title={title}>
              {title}
            </span>
          ))}
          {columns.length === 0 && <span>Stages</span>}
        </div>
        <span>Last change</span>
      </div>
      <ul>
        {apps.map((it) => (
          <Line key={`${it.stages[0]?.app} ${it.stages[0]?.bundle}`} app={it} columns={columns} place={placeOf(it)} />
        ))}
      </ul>
    </div>
  );
}

/** What tells an app from others of its name; "" if there are none. */
function placeOf({ name, origin }: ListedApp): string {
  return origin ?? (helmOpNameOf(name) === null ? "" : "HelmOp");
}

const causesShown = 3;

function Line({ app, columns, place }: { app: ListedApp; columns: readonly Column[]; place: string }) {
  const { namespace, name, stages } = app;
  const own = columnsOf(app);
  const cells =
    columns.length === 0
      ? grouped(stages, looksOf)
      : columns.map(({ key }) => stages.filter((_, index) => own[index]?.key === key));
  const isExplained = (it: StageNow) => needsAttention(it.state) || (it.state === "deploying" && causeOf(it) !== "");
  const causes = grouped(stages.filter(isExplained), (it) => `${it.state} ${causeOf(it, errorOf(it.current))}`);
  causes.sort(([one], [other]) => Number(toneOf(other.state) === "bad") - Number(toneOf(one.state) === "bad"));
  const startOf = (same: Alike) => cells.findIndex((cell) => cell.some((it) => same.includes(it))) / cells.length;
  return (
    <li class="app">
      <div class="app-name" title={`${namespace}/${name}`}>
        <h2>
          <a href={linkTo({ app: stages[0]?.app ?? "", bundle: stages[0]?.bundle })}>{objectNameOf(name)}</a>
        </h2>{" "}
        <span class="soft">{place}</span>
      </div>
      <div class="cells">
        {cells.map((same, index) => (
          <Cell key={index} stages={same} />
        ))}
      </div>
      <Change stages={stages} troubled={causes[0]?.[0]} />
      {causes.slice(0, causesShown).map((same) => (
        <Cause key={same[0].name} stages={same} start={startOf(same)} />
      ))}
      {causes.length > causesShown && (
        <p class="why soft">and {counted(causes.slice(causesShown).flat().length, "more stage")}</p>
      )}
    </li>
  );
}

/** It is empty if there is nothing to tell, so that the apps which have changed stand out. */
function Change({ stages, troubled }: { stages: readonly StageNow[]; troubled: StageNow | undefined }) {
  const [newest] = stages.filter((it) => !it.isAsFirstSeen).sort((one, other) => other.current.sinceMs - one.current.sinceMs);
  // Beside a cause, the change of another stage would get the blame.
  const stage = troubled ?? newest;
  if (stage === undefined) return <div class="change" />;
  const { title, lastChange, sinceMs } = stage.current;
  const isKnown = title !== "" || lastChange !== undefined || stage.troubledCommit !== undefined;
  return (
    <div class="change">
      {isKnown && <LastChange stage={stage} />}
      {troubled === undefined && <Time ms={sinceMs}>{duration(Date.now() - sinceMs)}</Time>}
    </div>
  );
}

type Alike = readonly [StageNow, ...StageNow[]];

function grouped(stages: readonly StageNow[], keyOf: (stage: StageNow) => string): Alike[] {
  const groups = new Map<string, Alike>();
  for (const [key, stage] of stages.map((it) => [keyOf(it), it] as const)) {
    const known = groups.get(key);
    groups.set(key, known === undefined ? [stage] : [...known, stage]);
  }
  return [...groups.values()];
}

function causeOf({ state, current, trouble, remark = "" }: StageNow, cause = current.cause): string {
  if (state === "unknown") return "No Notification records this history anymore";
  const known = [cause, trouble, state === "silent" && `Deployed, but all clusters are ${remark}`].filter(Boolean).join(". ");
  return known || (state === "unready" ? "Deployed, but Fleet reports that not all clusters are ready" : "");
}

/** `start` is where the first of its cells begins, as a share of all cells. Below another cell it would be taken for that one's. */
function Cause({ stages, start }: { stages: Alike; start: number }) {
  const [stage] = stages;
  const { app, bundle, target, current, troubledCommit = current.commit } = stage;
  const names = stages.filter((it) => it.name !== "" && !it.isUnnamed).map((it) => it.name);
  return (
    <div class={`why ${toneOf(stage.state)}`} style={{ "--start": start }}>
      <div class="row">
        <strong>
          {wordOf(stage.state)}
          {names.length > 0 && ` in ${listNames(names, names.length)}`}
        </strong>
        {stages.length === 1 && <Standing stage={stage} />}
        {stages.length > 1 && stage.state === current.state && (
          <span class="soft">
            <Since ms={Math.min(...stages.map((it) => it.current.sinceMs))} />
          </span>
        )}
      </div>
      <p class="cause">{causeOf(stage, joinCauses(stages.map((it) => it.current)))}</p>
      {stages.map((it) => {
        const text = [it.pending?.caveat, it.remark].filter(Boolean).join("; ");
        return text && <p class="soft">{stages.length === 1 ? text : `${it.name}: ${text}`}</p>;
      })}
      {stage.hasRemedy && (
        <a href={linkTo({ app, bundle, target, commit: troubledCommit })}>How to make Fleet ignore these fields</a>
      )}
    </div>
  );
}
