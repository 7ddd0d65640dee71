import { shortenSha } from "../../../core/message/sentences/names.ts";
import { getGateStateName } from "../../../core/history/queries/state-names.ts";
import { formatChangeNumber, cleanUpTitle, formatVersion } from "../../../core/history/display-texts.ts";
import { formatRoughDuration } from "../../explain/duration.ts";
import { toHref } from "../address.ts";
import type { StageView } from "../views.ts";
import { StateBadge, getStateTone, getStateLabel } from "./state-badge.tsx";
import { formatBehind, formatPendingState } from "./stage.tsx";

/** Stages with the same key can share one cell. */
export function getCellKey({ state, current, pending, unseenSinceMs, problem, remark, gate }: StageView): string {
  return JSON.stringify([
    state,
    current.versions?.map(formatVersion) ?? current.commit,
    pending,
    unseenSinceMs,
    problem,
    remark,
    gate?.state,
  ]);
}

/** A stage in its app's line, or several stages that look the same. Everything in the tooltip is also on the app's page. */
export function StageCell({ stages }: { stages: readonly StageView[] }) {
  const [stage] = stages;
  if (stage === undefined)
    return (
      <span class="absent" aria-hidden="true">
        –
      </span>
    );
  const { state, current, pending, bundle, target, unseenSinceMs, troubledCommit = current.commit } = stage;
  const hasEnded = state === "removed" || state === "unknown";
  const versions = hasEnded ? [] : (current.versions ?? []);
  const names = stages.map((it) => it.name).join(", ");
  const isOne = stages.length === 1;
  return (
    <a
      class={`cell ${getStateTone(state)} ${pending?.deployed ? "split" : ""} ${unseenSinceMs === undefined ? "" : "unseen"}`}
      href={toHref({ app: stage.app, bundle, ...(isOne && { target, commit: troubledCommit }) })}
      title={[
        `${names && `${names}: `}${getStateLabel(state)}`,
        ...versions.map(formatVersion),
        ...(isOne ? listTooltipDetails(stage) : []),
      ].join("\n")}
    >
      <StateAndVersion stage={stage} shown={hasEnded ? undefined : stage.ownVersion} />
      <span class="stage-name">{names && `in ${stages.length > 2 ? `${stages.length} stages` : names}`}</span>
      {!hasEnded && <Hints stage={stages.find((it) => it.lacks?.count) ?? stage} />}
    </a>
  );
}

function StateAndVersion({ stage, shown }: { stage: StageView; shown: StageView["ownVersion"] }) {
  const { state, pending } = stage;
  if (pending?.deployed ?? pending?.version)
    return (
      <>
        {pending.caveat && <small>last deployed </small>}
        {pending.deployed && <Version shown={pending.deployed} />} <StateBadge state={state} text={formatPendingState(stage)} />
      </>
    );
  return (
    <span class="runs">
      <StateBadge state={state} text="" />
      <span class={shown === undefined ? "word" : "spoken"}>{getStateLabel(state)}</span>
      {shown && <Version shown={shown} />}
    </span>
  );
}

function Version({ shown }: { shown: NonNullable<StageView["ownVersion"]> }) {
  return (
    <>
      {shown.of && <small class="owner">{shown.of} </small>}
      <strong class="version">
        {shown.version.split(/(?=[+@])/).flatMap((part, index) => (index === 0 ? part : [<wbr key={index} />, part]))}
        {shown.isSetInValues && "*"}
      </strong>
    </>
  );
}

function Hints({ stage }: { stage: StageView }) {
  const { state, lacks, gate, problem, remark } = stage;
  const now = Date.now();
  const gateName = gate && getGateStateName(gate, now);
  if (state === "deploying") return null;
  const isDeployed = state === "deployed";
  return (
    <>
      {isDeployed && problem && <small class="hint wait">warning</small>}
      {isDeployed && remark && <small class="hint wait">{formatNoteHint(stage)}</small>}
      {lacks && lacks.count > 0 && (
        <small class="hint">
          {lacks.count}
          {lacks.isComplete ? "" : "+"} behind
        </small>
      )}
      {gateName === "soaking" && <small>gate soaking, {formatRoughDuration((gate?.opensAtMs ?? now) - now)} left</small>}
      {(gateName === "waiting" || gateName === "failed") && <small>gate {gateName}</small>}
    </>
  );
}

function listTooltipDetails({ present, current: { lastChange, title }, problem, remark, lacks }: StageView): readonly string[] {
  return [
    present && `${present.ready}/${present.total} ready`,
    lastChange && `Last change: ${formatChangeNumber(lastChange) || shortenSha(lastChange.commit)} ${title}`,
    problem,
    remark,
    lacks?.count ? formatBehind(lacks) : undefined,
    ...(lacks?.changes ?? []).map((it) => `  ${formatChangeNumber(it) || shortenSha(it.commit)} ${cleanUpTitle(it)}`),
    ...(lacks?.versions ?? []).map((it) => `  ${formatVersion(it.version)}`),
  ].filter((it) => it !== undefined);
}

function formatNoteHint({ silentCount, leftOutCount }: StageView): string {
  if (silentCount) return `${silentCount} offline`;
  return leftOutCount ? `${leftOutCount} excluded` : "mixed";
}
