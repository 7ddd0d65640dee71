import type { ComponentChildren } from "preact";
import { getHelmOpName, parseSourceName } from "../../../core/fleet/helm-op.ts";
import { changeStateNames } from "../../../core/history/queries/state-names.ts";
import { formatChangeNumber, cleanUpTitle } from "../../../core/history/display-texts.ts";
import type { PastPullRequest, PastPush, PastRollout } from "../../../core/history/rollout-history.ts";
import type { BeforeAndAfter, RolloutChanges } from "../../../core/verdict/bundles/bundle-changes.ts";
import { formatRoughDuration } from "../../explain/duration.ts";
import { toHref } from "../address.ts";
import type { RolloutView } from "../views.ts";
import { ClusterStatus } from "./clusters.tsx";
import { StateBadge } from "./state-badge.tsx";
import { countNoun, ExternalLink, Section, Sha, Time, VersionList } from "./texts.tsx";
import { SummaryCards } from "./summary.tsx";
import { isShownInSummary } from "../shown-in-summary.ts";
import { explainUnconfirmed } from "../../../core/pull-requests/unconfirmed.ts";

export function RolloutPage({ view }: { view: RolloutView }) {
  const { stage, rollout, lead: summary, appNames } = view;
  const { commit, versions } = rollout ?? stage.current;
  const { problem = "" } = stage;
  return (
    <>
      <Heading view={view} />
      <SummaryCards summary={summary} />
      <Notes view={view} />
      {view.isCurrent && problem !== "" && !isShownInSummary(problem, summary) && <p class="trouble">{problem}</p>}
      {rollout && <Times rollout={rollout} ranUntilMs={view.ranUntilMs} />}
      {rollout && (
        <div class="halves">
          {getHelmOpName(parseSourceName(stage.app)?.name ?? "") === null && <PullRequests rollout={rollout} />}
          {rollout.changes && (
            <Section id="changes" title="Changes since the last successful rollout">
              <BundleChanges changes={rollout.changes} appNames={appNames} />
            </Section>
          )}
        </div>
      )}
      {view.isCurrent && <ClusterStatus key={`${stage.app} ${stage.target}`} view={view} commit={commit} />}
      {versions !== undefined && versions.length > 0 && (
        <Section id="versions" title="Versions in this commit">
          <VersionList versions={versions} listedMax={Infinity} />
        </Section>
      )}
    </>
  );
}

function Heading({ view }: { view: RolloutView }) {
  const { appName, stage, rollout, lead: summary, older, newer } = view;
  const { commit, title: commitTitle, lastChange } = rollout ?? stage.current;
  const title = cleanUpTitle(lastChange ?? { title: commitTitle }) || commitTitle;
  const hasChangedAppsInSummary = summary.groups.some((group) => group.apps.some((it) => !it.isUnchanged));
  const author = lastChange?.author ?? rollout?.author;
  return (
    <div class="heading">
      <div>
        <nav class="soft" aria-label="Breadcrumb">
          <a href={toHref({})}>All apps</a> / <a href={toHref({ app: stage.app, bundle: stage.bundle })}>{appName}</a> /{" "}
          {stage.name}
        </nav>
        <h1>{title || <Sha commit={commit} />}</h1>
        <p class="row" id="outcome">
          {!hasChangedAppsInSummary && <StateBadge state={view.outcome} />}
          <ExternalLink url={rollout?.commitUrl ?? ""}>
            <Sha commit={commit} />
          </ExternalLink>
          {lastChange?.number !== undefined && <ExternalLink url={lastChange.url}>{formatChangeNumber(lastChange)}</ExternalLink>}
          {author && <bdi>{author}</bdi>}
          {rollout?.compareUrl && <ExternalLink url={rollout.compareUrl}>Compare</ExternalLink>}
        </p>
      </div>
      <nav class="row" aria-label="Other rollouts">
        {older && <a href={toHref(older)}>← Older</a>}
        {newer && <a href={toHref(newer)}>Newer →</a>}
      </nav>
    </div>
  );
}

function Notes({ view: { rollout, stage, lead: summary, commit, newer, older } }: { view: RolloutView }) {
  const { state, cause, sinceMs } = stage.current;
  const rolledBackFrom = rollout?.rolledBackFrom;
  const notes = [
    rollout === null && (
      <>
        This commit made no changes in this stage, so it has no rollout. This page shows the state of the stage
        {older && (
          <>
            {" "}
            after <a href={toHref(older)}>its last rollout</a>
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
    rolledBackFrom !== undefined && (
      <>
        This is a rollback from{" "}
        <a href={toHref({ app: stage.app, bundle: stage.bundle, target: stage.target, commit: rolledBackFrom })}>
          <Sha commit={rolledBackFrom} />
        </a>
        .
      </>
    ),
    rollout?.wasFound === true &&
      "This commit was already deployed when the history started. The times show when Signalman first observed it.",
    newer === undefined && rollout?.failure === undefined && summary.groups.every((it) => it.cause === "") && cause,
    newer === undefined && state === "unknown" && (
      <>
        No Notification records this history anymore. There is no data after <Time ms={sinceMs} />.
      </>
    ),
  ].filter((it) => it !== false && it !== "");
  if (notes.length === 0) return null;
  return (
    <ul class="card list" id="remarks">
      {notes.map((it, index) => (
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
  const sortedSteps = steps
    .flatMap(([name, ms]) => (ms === undefined ? [] : [{ name, ms }]))
    .toSorted((one, other) => one.ms - other.ms);
  return (
    <dl class="card facts" id="times">
      {sortedSteps.map(({ name, ms }, index) => (
        <div key={name}>
          <dt class="soft">{name}</dt>
          <dd>
            <Time ms={ms} /> {index > 0 && <span class="soft">after {formatRoughDuration(ms - startedMs)}</span>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

const removalLabels = {
  rollback: changeStateNames.rolledBack,
  revert: changeStateNames.reverted,
  rewrite: `${changeStateNames.rewritten}: removed by a force-push or a branch change`,
  overwrite: changeStateNames.overwritten,
  doubt: `${changeStateNames.unconfirmed}: `,
} as const;

function PullRequests({ rollout }: { rollout: PastRollout }) {
  const { pullRequests, pushes = [], pushesTakenAway = [], mayLackPullRequests } = rollout;
  const added = [...pullRequests, ...pushes];
  const removed = [...rollout.takenAway, ...pushesTakenAway];
  const renderItem = (it: PastPullRequest | PastPush, note: ComponentChildren = it.author) => (
    <li key={"number" in it ? it.number : it.commit}>
      <ExternalLink url={it.url}>{"number" in it ? formatChangeNumber(it) : <Sha commit={it.commit} />}</ExternalLink>{" "}
      <bdi>{it.title}</bdi> <bdi class="soft">{note}</bdi>
    </li>
  );
  return (
    <Section id="pull-requests" title="Pull requests and pushes">
      <ul class="list">
        {added.map((it) => renderItem(it))}
        {removed.map((it) =>
          renderItem(it, <strong>{removalLabels[it.by] + (it.by === "doubt" ? explainUnconfirmed(it.reason) : "")}</strong>),
        )}
        {mayLackPullRequests === true ? (
          <li class="soft">This list may be incomplete: the git host could not be queried, or there were too many changes.</li>
        ) : (
          added.length + removed.length === 0 && <li class="soft">None.</li>
        )}
      </ul>
    </Section>
  );
}

function BundleChanges({ changes, appNames }: { changes: RolloutChanges; appNames: RolloutView["appNames"] }) {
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
          {chartVersion && <ValueChange name="chart" {...chartVersion} />}
          {[...images, ...sources].map((it) => (
            <ValueChange key={it.name} {...it} />
          ))}
        </li>
      ))}
      {moreCount > 0 && <li class="soft">and {countNoun(moreCount, "more bundle")}</li>}
      {rows.length === 0 && <li class="soft">No bundles changed.</li>}
    </ul>
  );
}

function ValueChange({ name, before, after }: BeforeAndAfter & { name: string }) {
  return (
    <span class="soft">
      {name} <code>{[...new Set([before, after])].filter((it) => it !== "").join(" → ")}</code>
    </span>
  );
}
