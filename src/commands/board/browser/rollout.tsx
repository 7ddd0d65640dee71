import type { ComponentChildren } from "preact";
import { helmOpNameOf, parseSourceName } from "../../../core/fleet/helm-op.ts";
import { changeStateNames } from "../../../core/history/questions/state-names.ts";
import { numberText, plainTitle } from "../../../core/history/recognised.ts";
import type { PastPullRequest, PastPush, PastRollout } from "../../../core/history/rollout-history.ts";
import type { BeforeAndAfter, Changes } from "../../../core/verdict/bundles/bundle-changes.ts";
import { duration } from "../../explain/duration.ts";
import { linkTo } from "../address.ts";
import type { RolloutView } from "../views.ts";
import { Clusters } from "./clusters.tsx";
import { Mark } from "./marks.tsx";
import { counted, Outside, Section, Sha, Time, Versions } from "./texts.tsx";
import { Lead } from "./lead.tsx";
import { isSaidInLead } from "../said-in-lead.ts";
import { explainUnconfirmed } from "../../../core/pull-requests/unconfirmed.ts";

export function Rollout({ view }: { view: RolloutView }) {
  const { stage, rollout, lead, appNames } = view;
  const { commit, versions } = rollout ?? stage.current;
  const { trouble = "" } = stage;
  return (
    <>
      <Heading view={view} />
      <Lead lead={lead} />
      <Remarks view={view} />
      {view.isCurrent && trouble !== "" && !isSaidInLead(trouble, lead) && <p class="trouble">{trouble}</p>}
      {rollout && <Times rollout={rollout} ranUntilMs={view.ranUntilMs} />}
      {rollout && (
        <div class="halves">
          {helmOpNameOf(parseSourceName(stage.app)?.name ?? "") === null && <PullRequests rollout={rollout} />}
          {rollout.changes && (
            <Section id="changes" title="Changes since the last successful rollout">
              <Bundles changes={rollout.changes} appNames={appNames} />
            </Section>
          )}
        </div>
      )}
      {view.isCurrent && <Clusters key={`${stage.app} ${stage.target}`} view={view} commit={commit} />}
      {versions !== undefined && versions.length > 0 && (
        <Section id="versions" title="Versions in this commit">
          <Versions versions={versions} listedMax={Infinity} />
        </Section>
      )}
    </>
  );
}

function Heading({ view }: { view: RolloutView }) {
  const { appName, stage, rollout, lead, older, newer } = view;
  const { commit, title: own, lastChange } = rollout ?? stage.current;
  const title = plainTitle(lastChange ?? { title: own }) || own;
  const isLedByOwnApps = lead.groups.some((group) => group.apps.some((it) => !it.isUnchanged));
  const author = lastChange?.author ?? rollout?.author;
  return (
    <div class="heading">
      <div>
        <nav class="soft" aria-label="Breadcrumb">
          <a href={linkTo({})}>All apps</a> / <a href={linkTo({ app: stage.app, bundle: stage.bundle })}>{appName}</a> /{" "}
          {stage.name}
        </nav>
        <h1>{title || <Sha commit={commit} />}</h1>
        <p class="row" id="outcome">
          {!isLedByOwnApps && <Mark state={view.outcome} />}
          <Outside url={rollout?.commitUrl ?? ""}>
            <Sha commit={commit} />
          </Outside>
          {lastChange?.number !== undefined && <Outside url={lastChange.url}>{numberText(lastChange)}</Outside>}
          {author && <bdi>{author}</bdi>}
          {rollout?.compareUrl && <Outside url={rollout.compareUrl}>Compare</Outside>}
        </p>
      </div>
      <nav class="row" aria-label="Other rollouts">
        {older && <a href={linkTo(older)}>← Older</a>}
        {newer && <a href={linkTo(newer)}>Newer →</a>}
      </nav>
    </div>
  );
}

function Remarks({ view: { rollout, stage, lead, commit, newer, older } }: { view: RolloutView }) {
  const { state, cause, sinceMs } = stage.current;
  const left = rollout?.rolledBackFrom;
  const remarks = [
    rollout === null && (
      <>
        This commit made no changes in this stage, so it has no rollout. This page shows the state of the stage
        {older && (
          <>
            {" "}
            after <a href={linkTo(older)}>its last rollout</a>
          </>
        )}
        .
      </>
    ),
    rollout !== null && rollout.commit !== commit && (
      <>
        <Sha commit={commit} /> has no separate rollout. It is included in this rollout.
      </>
    ),
    left !== undefined && (
      <>
        This is a rollback from{" "}
        <a href={linkTo({ app: stage.app, bundle: stage.bundle, target: stage.target, commit: left })}>
          <Sha commit={left} />
        </a>
        .
      </>
    ),
    rollout?.wasFound === true &&
      "This commit was already deployed when the history started. The times show when Signalman first observed it.",
    newer === undefined && rollout?.failure === undefined && lead.groups.every((it) => it.cause === "") && cause,
    newer === undefined && state === "unknown" && (
      <>
        No Notification records this history anymore. There is no data after <Time ms={sinceMs} />.
      </>
    ),
  ].filter((it) => it !== false && it !== "");
  if (remarks.length === 0) return null;
  return (
    <ul class="card list" id="remarks">
      {remarks.map((it, index) => (
        <li key={index}>{it}</li>
      ))}
    </ul>
  );
}

function Times({ rollout, ranUntilMs }: { rollout: PastRollout; ranUntilMs: number | undefined }) {
  const { startedMs, endedMs, deployedMs, failure, outcome } = rollout;
  const steps = [
    ["Started", startedMs],
    ["Deployed", deployedMs],
    [rollout.isHeldUp === true ? "Blocked" : "Failed", failure?.sinceMs],
    ["Recovered", failure?.untilMs],
    ["Replaced", outcome === "replaced" ? endedMs : undefined],
    ["Ran until", ranUntilMs],
  ] as const;
  const known = steps
    .flatMap(([name, ms]) => (ms === undefined ? [] : [{ name, ms }]))
    .toSorted((one, other) => one.ms - other.ms);
  return (
    <dl class="card facts" id="times">
      {known.map(({ name, ms }, index) => (
        <div key={name}>
          <dt class="soft">{name}</dt>
          <dd>
            <Time ms={ms} /> {index > 0 && <span class="soft">after {duration(ms - startedMs)}</span>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

const takenTexts = {
  rollback: changeStateNames.rolledBack,
  revert: changeStateNames.reverted,
  rewrite: `${changeStateNames.rewritten}: removed by a force-push or a branch change`,
  overwrite: changeStateNames.overwritten,
  doubt: `${changeStateNames.unconfirmed}: `,
} as const;

function PullRequests({ rollout }: { rollout: PastRollout }) {
  const { pullRequests, pushes = [], pushesTakenAway = [], mayLackPullRequests } = rollout;
  const brought = [...pullRequests, ...pushes];
  const takenAway = [...rollout.takenAway, ...pushesTakenAway];
  const item = (it: PastPullRequest | PastPush, remark: ComponentChildren = it.author) => (
    <li key={"number" in it ? it.number : it.commit}>
      <Outside url={it.url}>{"number" in it ? numberText(it) : <Sha commit={it.commit} />}</Outside> <bdi>{it.title}</bdi>{" "}
      <bdi class="soft">{remark}</bdi>
    </li>
  );
  return (
    <Section id="pull-requests" title="Pull requests and pushes">
      <ul class="list">
        {brought.map((it) => item(it))}
        {takenAway.map((it) =>
          item(it, <strong>{takenTexts[it.by] + (it.by === "doubt" ? explainUnconfirmed(it.reason) : "")}</strong>),
        )}
        {mayLackPullRequests === true ? (
          <li class="soft">This list may be incomplete: the git host could not be queried, or there were too many changes.</li>
        ) : (
          brought.length + takenAway.length === 0 && <li class="soft">None.</li>
        )}
      </ul>
    </Section>
  );
}

function Bundles({ changes, appNames }: { changes: Changes; appNames: RolloutView["appNames"] }) {
  const kinds = ["added", "changed", "removed"] as const;
  const rows = kinds.flatMap((kind) => changes[kind].map((it) => ({ kind, ...it })));
  const moreCount = changes.addedCount + changes.changedCount + changes.removedCount - rows.length;
  return (
    <ul class="list">
      {rows.map(({ kind, name, chartVersion, images = [], sources = [], keepsResources }) => (
        <li key={name} class="row">
          <span>
            <strong title={name}>{Object.hasOwn(appNames, name) ? appNames[name] : name}</strong>{" "}
            {keepsResources === true ? "is no longer managed (its resources are kept)" : kind}
          </span>
          {chartVersion && <Values name="chart" {...chartVersion} />}
          {[...images, ...sources].map((it) => (
            <Values key={it.name} {...it} />
          ))}
        </li>
      ))}
      {moreCount > 0 && <li class="soft">and {counted(moreCount, "more bundle")}</li>}
      {rows.length === 0 && <li class="soft">No bundles changed.</li>}
    </ul>
  );
}

function Values({ name, before, after }: BeforeAndAfter & { name: string }) {
  return (
    <span class="soft">
      {name} <code>{[...new Set([before, after])].filter((it) => it !== "").join(" → ")}</code>
    </span>
  );
}
