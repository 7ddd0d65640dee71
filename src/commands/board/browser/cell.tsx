import { shortSha } from "../../../core/message/sentences/names.ts";
import { gateStateName } from "../../../core/history/questions/state-names.ts";
import { numberText, plainTitle, versionText } from "../../../core/history/recognised.ts";
import { duration } from "../../explain/duration.ts";
import { linkTo } from "../address.ts";
import type { StageNow } from "../views.ts";
import { Mark, toneOf, wordOf } from "./marks.tsx";
import { lacksText, pendingText } from "./stage.tsx";

/** Equal for stages that one cell can stand for. */
export function looksOf({ state, current, pending, unseenSinceMs, trouble, remark, gate }: StageNow): string {
  return JSON.stringify([
    state,
    current.versions?.map(versionText) ?? current.commit,
    pending,
    unseenSinceMs,
    trouble,
    remark,
    gate?.state,
  ]);
}

/** A stage within its app's line, or several that look alike. The app's view has all that the tooltip says. */
export function Cell({ stages }: { stages: readonly StageNow[] }) {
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
      class={`cell ${toneOf(state)} ${pending?.deployed ? "split" : ""} ${unseenSinceMs === undefined ? "" : "unseen"}`}
      href={linkTo({ app: stage.app, bundle, ...(isOne && { target, commit: troubledCommit }) })}
      title={[`${names && `${names}: `}${wordOf(state)}`, ...versions.map(versionText), ...(isOne ? detailsOf(stage) : [])].join(
        "\n",
      )}
    >
      <StateAndVersion stage={stage} shown={hasEnded ? undefined : stage.ownVersion} />
      <span class="stage-name">{names && `in ${stages.length > 2 ? `${stages.length} stages` : names}`}</span>
      {!hasEnded && <Hints stage={stages.find((it) => it.lacks?.count) ?? stage} />}
    </a>
  );
}

function StateAndVersion({ stage, shown }: { stage: StageNow; shown: StageNow["ownVersion"] }) {
  const { state, pending } = stage;
  if (pending?.deployed ?? pending?.version)
    return (
      <>
        {pending.caveat && <small>last deployed </small>}
        {pending.deployed && <Version shown={pending.deployed} />} <Mark state={state} text={pendingText(stage)} />
      </>
    );
  return (
    <span class="runs">
      <Mark state={state} text="" />
      <span class={shown === undefined ? "word" : "spoken"}>{wordOf(state)}</span>
      {shown && <Version shown={shown} />}
    </span>
  );
}

function Version({ shown }: { shown: NonNullable<StageNow["ownVersion"]> }) {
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

function Hints({ stage }: { stage: StageNow }) {
  const { state, lacks, gate, trouble, remark } = stage;
  const now = Date.now();
  const gateName = gate && gateStateName(gate, now);
  if (state === "deploying") return null;
  const isDeployed = state === "deployed";
  return (
    <>
      {isDeployed && trouble && <small class="hint wait">warning</small>}
      {isDeployed && remark && <small class="hint wait">{remarkHint(stage)}</small>}
      {lacks && lacks.count > 0 && (
        <small class="hint">
          {lacks.count}
          {lacks.isComplete ? "" : "+"} behind
        </small>
      )}
      {gateName === "soaking" && <small>gate soaking, {duration((gate?.opensAtMs ?? now) - now)} left</small>}
      {(gateName === "waiting" || gateName === "failed") && <small>gate {gateName}</small>}
    </>
  );
}

function detailsOf({ present, current: { lastChange, title }, trouble, remark, lacks }: StageNow): readonly string[] {
  return [
    present && `${present.ready}/${present.total} ready`,
    lastChange && `Last change: ${numberText(lastChange) || shortSha(lastChange.commit)} ${title}`,
    trouble,
    remark,
    lacks?.count ? lacksText(lacks) : undefined,
    ...(lacks?.changes ?? []).map((it) => `  ${numberText(it) || shortSha(it.commit)} ${plainTitle(it)}`),
    ...(lacks?.versions ?? []).map((it) => `  ${versionText(it.version)}`),
  ].filter((it) => it !== undefined);
}

function remarkHint({ silentCount, leftOutCount }: StageNow): string {
  if (silentCount) return `${silentCount} offline`;
  return leftOutCount ? `${leftOutCount} excluded` : "mixed";
}
