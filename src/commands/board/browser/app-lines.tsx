import { getHelmOpName, getObjectName } from "../../../core/fleet/helm-op.ts";
import { getCauseError, joinCauses } from "../../../core/history/queries/cause-parts.ts";
import { formatNameList } from "../../../core/message/sentences/names.ts";
import { formatRoughDuration } from "../../explain/duration.ts";
import { toHref } from "../address.ts";
import { type StageColumn, getStageColumns, type StageTable, groupIntoTables } from "../columns.ts";
import type { BoardView, ListedApp, StageView } from "../views.ts";
import { StageCell, getCellKey } from "./cell.tsx";
import { CaveatList } from "./headline.tsx";
import { needsAttention, getStateTone, getStateLabel } from "./state-badge.tsx";
import { LastChangeLink, AgeAndReadiness } from "./stage.tsx";
import { countNoun, Since, Time } from "./texts.tsx";
import { BlockNotes } from "./blocks.tsx";

/** The apps of a page, one line each. Unhealthy apps come before all others, whichever table they belong to. */
export function AppLines({ view: { apps, caveats, blocks } }: { view: BoardView }) {
  const tables = groupIntoTables(apps);
  const filterTables = (predicate: (app: ListedApp) => boolean) =>
    tables.map((it) => ({ ...it, apps: it.apps.filter(predicate) })).filter((it) => it.apps.length > 0);
  const isUnhealthy = (app: ListedApp) => app.stages.some((it) => needsAttention(it.state));
  const getRank = (table: StageTable<ListedApp>) => apps.findIndex((it) => it === table.apps[0]);
  const unhealthyTables = filterTables(isUnhealthy).sort((one, other) => getRank(one) - getRank(other));
  const isHealthy = (app: ListedApp) => !isUnhealthy(app) && !app.isFolded;
  // A single table already has its recent changes at the top. With several, those of the second table would be below all apps of
  // the first.
  const isRecent = (app: ListedApp) =>
    tables.length > 1 && (app.hasChangedToday ?? app.stages.some((it) => it.state === "deploying"));
  const foldedCount = apps.filter((it) => it.isFolded).length;
  const renderTables = (selected: readonly StageTable<ListedApp>[]) =>
    selected.map((it, index) => <AppTable key={index} table={it} />);
  return (
    <div class="apps">
      <BlockNotes blocks={blocks} />
      {renderTables(unhealthyTables)}
      <CaveatList caveats={caveats} />
      {renderTables(filterTables((it) => isHealthy(it) && isRecent(it)))}
      {renderTables(filterTables((it) => isHealthy(it) && !isRecent(it)))}
      {foldedCount > 0 && (
        <details id="folded">
          <summary>{countNoun(foldedCount, "bundle")} with only CRDs or configuration</summary>
          <div class="apps">{renderTables(filterTables((it) => it.isFolded === true))}</div>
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

function AppTable({ table: { columns, apps } }: { table: StageTable<ListedApp> }) {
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
          <AppLine key={`${it.stages[0]?.app} ${it.stages[0]?.bundle}`} app={it} columns={columns} qualifier={getQualifier(it)} />
        ))}
      </ul>
    </div>
  );
}

/** The text that distinguishes an app from others with the same name; "" if there are none. */
function getQualifier({ name, origin }: ListedApp): string {
  return origin ?? (getHelmOpName(name) === null ? "" : "HelmOp");
}

const causesShown = 3;

function AppLine({ app, columns, qualifier }: { app: ListedApp; columns: readonly StageColumn[]; qualifier: string }) {
  const { namespace, name, stages } = app;
  const appColumns = getStageColumns(app);
  const cells =
    columns.length === 0
      ? groupStages(stages, getCellKey)
      : columns.map(({ key }) => stages.filter((_, index) => appColumns[index]?.key === key));
  const isExplained = (it: StageView) => needsAttention(it.state) || (it.state === "deploying" && describeStageCause(it) !== "");
  const causes = groupStages(
    stages.filter(isExplained),
    (it) => `${it.state} ${describeStageCause(it, getCauseError(it.current))}`,
  );
  causes.sort(([one], [other]) => Number(getStateTone(other.state) === "bad") - Number(getStateTone(one.state) === "bad"));
  const getStartFraction = (group: StageGroup) => cells.findIndex((cell) => cell.some((it) => group.includes(it))) / cells.length;
  return (
    <li class="app">
      <div class="app-name" title={`${namespace}/${name}`}>
        <h2>
          <a href={toHref({ app: stages[0]?.app ?? "", bundle: stages[0]?.bundle })}>{getObjectName(name)}</a>
        </h2>{" "}
        <span class="soft">{qualifier}</span>
      </div>
      <div class="cells">
        {cells.map((group, index) => (
          <StageCell key={index} stages={group} />
        ))}
      </div>
      <ChangeCell stages={stages} unhealthyStage={causes[0]?.[0]} />
      {causes.slice(0, causesShown).map((group) => (
        <Cause key={group[0].name} stages={group} start={getStartFraction(group)} />
      ))}
      {causes.length > causesShown && (
        <p class="why soft">and {countNoun(causes.slice(causesShown).flat().length, "more stage")}</p>
      )}
    </li>
  );
}

/** Empty if there is no change to show, so that the apps that have changed stand out. */
function ChangeCell({ stages, unhealthyStage }: { stages: readonly StageView[]; unhealthyStage: StageView | undefined }) {
  const [newest] = stages.filter((it) => !it.isAsFirstSeen).sort((one, other) => other.current.sinceMs - one.current.sinceMs);
  // Next to a cause, another stage's change would look like the culprit.
  const stage = unhealthyStage ?? newest;
  if (stage === undefined) return <div class="change" />;
  const { title, lastChange, sinceMs } = stage.current;
  const isKnown = title !== "" || lastChange !== undefined || stage.troubledCommit !== undefined;
  return (
    <div class="change">
      {isKnown && <LastChangeLink stage={stage} />}
      {unhealthyStage === undefined && <Time ms={sinceMs}>{formatRoughDuration(Date.now() - sinceMs)}</Time>}
    </div>
  );
}

type StageGroup = readonly [StageView, ...StageView[]];

function groupStages(stages: readonly StageView[], getKey: (stage: StageView) => string): StageGroup[] {
  const groups = new Map<string, StageGroup>();
  for (const stage of stages) {
    const key = getKey(stage);
    const group = groups.get(key);
    groups.set(key, group === undefined ? [stage] : [...group, stage]);
  }
  return [...groups.values()];
}

function describeStageCause({ state, current, problem, remark = "" }: StageView, cause = current.cause): string {
  if (state === "unknown") return "No Notification records this history anymore";
  const text = [cause, problem, state === "silent" && `Deployed, but all clusters are ${remark}`].filter(Boolean).join(". ");
  return text || (state === "unready" ? "Deployed, but Fleet reports that not all clusters are ready" : "");
}

/**
 * `start` is the position of its first cell, as a fraction of all cells. Below another cell, the cause would seem to belong to
 * that cell.
 */
function Cause({ stages, start }: { stages: StageGroup; start: number }) {
  const [stage] = stages;
  const { app, bundle, target, current, troubledCommit = current.commit } = stage;
  const names = stages.filter((it) => it.name !== "" && !it.isUnnamed).map((it) => it.name);
  return (
    <div class={`why ${getStateTone(stage.state)}`} style={{ "--start": start }}>
      <div class="row">
        <strong>
          {getStateLabel(stage.state)}
          {names.length > 0 && ` in ${formatNameList(names, names.length)}`}
        </strong>
        {stages.length === 1 && <AgeAndReadiness stage={stage} />}
        {stages.length > 1 && stage.state === current.state && (
          <span class="soft">
            <Since ms={Math.min(...stages.map((it) => it.current.sinceMs))} />
          </span>
        )}
      </div>
      <p class="cause">{describeStageCause(stage, joinCauses(stages.map((it) => it.current)))}</p>
      {stages.map((it) => {
        const text = [it.pending?.caveat, it.remark].filter(Boolean).join("; ");
        return text && <p class="soft">{stages.length === 1 ? text : `${it.name}: ${text}`}</p>;
      })}
      {stage.hasRemedy && (
        <a href={toHref({ app, bundle, target, commit: troubledCommit })}>How to make Fleet ignore these fields</a>
      )}
    </div>
  );
}
