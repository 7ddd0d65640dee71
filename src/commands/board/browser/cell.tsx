import { helmOpNameOf } from "../../../core/fleet/helm-op.ts";
import { shortSha } from "../../../core/message/names.ts";
import { numberText, plainTitle, shortName, versionText } from "../../../core/rollout-history/recognised.ts";
import type { Version } from "../../../core/rollout-history/rollout-history.ts";
import { duration } from "../../explain/duration.ts";
import { linkTo } from "../address.ts";
import { tellingFirst } from "../telling-versions.ts";
import type { ListedApp, StageNow } from "../views.ts";
import { Mark, toneOf, wordOf } from "./marks.tsx";
import { lacksText } from "./stage.tsx";
import { prefixOf } from "./texts.tsx";

/** Equal for stages that one cell can stand for. */
export function looksOf({ state, current, unseenSinceMs, trouble, remark, gate }: StageNow): string {
  return JSON.stringify([
    state,
    current.versions?.map(versionText) ?? current.commit,
    unseenSinceMs,
    trouble,
    remark,
    gate?.state,
  ]);
}

/** A stage within its app's line, or several that look alike. The app's view has all that the tooltip says. */
export function Cell({ app, stages, versionsMax }: { app: ListedApp; stages: readonly StageNow[]; versionsMax: number }) {
  const [stage] = stages;
  if (stage === undefined)
    return (
      <span class="absent" aria-hidden="true">
        –
      </span>
    );
  const { state, current, bundle, target, unseenSinceMs } = stage;
  const hasEnded = state === "removed" || state === "unknown";
  const versions = hasEnded
    ? []
    : tellingFirst(
        current,
        app.stages.map((it) => it.current),
        app.name,
      );
  const shown = versions.slice(0, versionsMax);
  const names = stages.map((it) => it.name).join(", ");
  const isOne = stages.length === 1;
  return (
    <a
      class={`cell ${toneOf(state)} ${unseenSinceMs === undefined ? "" : "unseen"}`}
      href={linkTo({ app: stage.app, bundle, ...(isOne && { target, commit: current.commit }) })}
      title={[`${names && `${names}: `}${wordOf(state)}`, ...versions.map(versionText), ...(isOne ? detailsOf(stage) : [])].join(
        "\n",
      )}
    >
      <span class="runs">
        <Mark state={state} text="" />
        <span class={shown.length === 0 && state !== "deploying" ? "word" : "spoken"}>{wordOf(state)}</span>
        {shown.map((it) => (
          <ShortVersion key={`${it.kind} ${it.name} ${it.version}`} version={it} app={app.name} />
        ))}
        {versions.length > shown.length && <small>+{versions.length - shown.length}</small>}
      </span>
      <span class="stage-name">{names && `on ${stages.length > 2 ? `${stages.length} stages` : names}`}</span>
      {!hasEnded && <Hints stage={stages.find((it) => it.lacks?.count) ?? stage} />}
    </a>
  );
}

const versionLengthMax = 15;

/** Long tags differ at either end, by a release's number or by a commit. */
function ShortVersion({ version: it, app }: { version: Version; app: string }) {
  const { kind, version, isSetInValues } = it;
  const isOwnChart = kind === "chart" && shortName(it) === (helmOpNameOf(app) ?? app);
  return (
    <span class="version">
      <span>{isOwnChart ? "chart " : prefixOf(it)}</span>
      <strong>
        {version.length > versionLengthMax ? `${version.slice(0, 7)}…${version.slice(-6)}` : version}
        {isSetInValues && "*"}
      </strong>
    </span>
  );
}

function Hints({ stage: { state, lacks, gate, trouble, remark, leftOutCount } }: { stage: StageNow }) {
  const leftMs = (gate?.opensAtMs ?? 0) - Date.now();
  if (state === "deploying")
    return (
      <small class="hint busy" aria-hidden="true">
        deploying
      </small>
    );
  const isDeployed = state === "deployed";
  return (
    <>
      {isDeployed && trouble && <small class="hint wait">warning</small>}
      {isDeployed && remark && <small class="hint wait">{leftOutCount ? `${leftOutCount} left out` : "mixed"}</small>}
      {lacks && lacks.count > 0 && (
        <small class="hint">
          lacks {lacks.count}
          {lacks.isComplete ? "" : "+"}
        </small>
      )}
      {lacks?.count === 0 && <small>may differ</small>}
      {gate?.state === "pending" && <small>gate {leftMs > 0 ? duration(leftMs) : "waits"}</small>}
      {gate?.state === "failed" && <small>gate closed</small>}
    </>
  );
}

function detailsOf({ present, current: { lastChange, title }, trouble, remark, lacks }: StageNow): readonly string[] {
  return [
    present && `${present.ready}/${present.total} ready`,
    lastChange && `Last change: ${numberText(lastChange) || shortSha(lastChange.commit)} ${title}`,
    trouble,
    remark,
    lacks && lacksText(lacks),
    ...(lacks?.changes ?? []).map((it) => `  ${numberText(it) || shortSha(it.commit)} ${plainTitle(it)}`),
    ...(lacks?.versions ?? []).map((it) => `  ${versionText(it.version)}`),
  ].filter((it) => it !== undefined);
}
