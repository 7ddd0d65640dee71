import { type ScaleTime, scaleTime } from "d3-scale";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { getVersionOwner } from "../../../core/app/version.ts";
import { getObjectName } from "../../../core/fleet/helm-op.ts";
import { formatValuesNote } from "../../../core/fleet/values-note.ts";
import { shortenSha } from "../../../core/message/sentences/names.ts";
import { formatVersion } from "../../../core/history/display-texts.ts";
import type { CommitDescription } from "../../../core/history/rollout-history.ts";
import { toHref } from "../address.ts";
import { formatPendingState } from "./stage.tsx";
import { sortVersionsByRelevance } from "../sort-versions.ts";
import type { AppStage, AppView, ListedRollout } from "../views.ts";
import { Glyph, StateBadge, getStateLabel } from "./state-badge.tsx";
import { formatFullVersion, formatLocalTime } from "./texts.tsx";

/** Pixels. A lane has the stage's name, a row of symbols, and a band. */
const lane = { height: 84, symbolsAt: 22, bandAt: 44, bandHeight: 26 };
const margin = 10;
const axisHeight = 24;
const estimateTextWidth = (text: string) => text.length * 7.3 + 7;

type Scale = ScaleTime<number, number>;

/** One lane for each stage. The rollout table has the same data as text, for keyboards and screen readers. */
export function Timeline({ view }: { view: AppView }) {
  const frame = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => setWidth(entry?.contentRect.width ?? 0));
    if (frame.current !== null) observer.observe(frame.current);
    return () => observer.disconnect();
  }, []);
  const { stages, fromMs } = view;
  const x = scaleTime([fromMs, Date.now()], [margin, width - margin]).clamp(true);
  const height = stages.length * lane.height;
  return (
    <div ref={frame} class="timeline">
      {width > 0 && (
        <svg
          width={width}
          height={height + axisHeight}
          role="img"
          aria-label="Rollout timeline. The table below lists the same rollouts."
        >
          <Patterns />
          <Axis x={x} width={width} height={height} />
          {stages.map((stage, index) => (
            <g key={stage.name} class="lane" transform={`translate(0 ${index * lane.height})`}>
              <text class="name" x={margin} y={14}>
                {stage.name}
              </text>
              <CurrentLabel stage={stage} x={x} app={view.name} />
              <Bands stage={stage} x={x} app={view.name} />
              <Symbols stage={stage} x={x} />
            </g>
          ))}
        </svg>
      )}
      <Legend stages={stages} />
    </div>
  );
}

function Patterns() {
  return (
    <defs>
      <pattern id="failing" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect width="6" height="6" class="ground" />
        <rect width="2.5" height="6" class="figure" />
      </pattern>
      <pattern id="deploying" width="5" height="5" patternUnits="userSpaceOnUse">
        <rect width="5" height="5" class="ground" />
        <circle cx="2.5" cy="2.5" r="1.2" class="figure" />
      </pattern>
    </defs>
  );
}

function Axis({ x, width, height }: { x: Scale; width: number; height: number }) {
  const ticks = x.ticks(Math.max(4, width / 130));
  const stepMs = Number(ticks[1] ?? Infinity) - Number(ticks[0] ?? 0);
  const formatTick = (tick: Date) =>
    tick.getHours() + tick.getMinutes() + tick.getSeconds() === 0
      ? tick.toLocaleDateString(undefined, { month: "short", day: "numeric" })
      : tick.toLocaleTimeString(undefined, { timeStyle: stepMs < 60_000 ? "medium" : "short" });
  const labelWidth = stepMs < 60_000 ? 100 : 70;
  const labelStep = Math.ceil(labelWidth / (x(Number(ticks[0]) + stepMs) - x(Number(ticks[0])))) || 1;
  const labelled = ticks.filter((it, index) => index % labelStep === 0 && x(it) > 40 && x(it) < width - 72);
  return (
    <g class="axis">
      {labelled.map((tick) => (
        <g key={Number(tick)} transform={`translate(${x(tick)} 0)`}>
          <line y1={lane.symbolsAt} y2={height} />
          <text y={height + 16}>{formatTick(tick)}</text>
        </g>
      ))}
      <text class="now" x={width - margin} y={height + 16}>
        now
      </text>
    </g>
  );
}

interface LaneProps {
  readonly stage: AppStage;
  readonly x: Scale;
}

/**
 * The deployed versions are drawn first. Periods of deploying and of failure cover them, because not every cluster ran the
 * version successfully then.
 */
function Bands({ stage, x, app }: LaneProps & { app: string }) {
  const [firstMs = 0, now = 0] = x.domain().map(Number);
  const { state, sinceMs } = stage.current;
  const endMs = state === "removed" || state === "unknown" ? sinceMs : (stage.unseenSinceMs ?? now);
  const renderBand = (kind: string, [fromMs, toMs]: readonly [number, number], text = "") => {
    if (toMs < firstMs || toMs <= fromMs) return null;
    const width = Math.max(1.5, x(toMs) - x(fromMs));
    return (
      <g class={`band ${kind} ${width < 6 ? "narrow" : ""}`} transform={`translate(${x(fromMs)} ${lane.bandAt})`}>
        <rect width={width} height={lane.bandHeight} />
        {width > estimateTextWidth(text) && (
          <text x={4} y={17}>
            {text}
          </text>
        )}
      </g>
    );
  };
  const rollouts = [...stage.rollouts, ...stage.before];
  const deployed = rollouts.filter((it) => it.deployedMs !== undefined);
  /** A label must end where the next band begins, or it would stick out from under that band. */
  const findNextBandMs = (ms: number) =>
    Math.min(endMs, ...rollouts.flatMap((it) => [it.startedMs, it.failure?.sinceMs ?? endMs]).filter((it) => it > ms));
  const findRemovalMs = (ms: number) => Math.min(endMs, ...rollouts.flatMap((it) => it.removedMs ?? []).filter((it) => it >= ms));
  return (
    <>
      {renderBand("unknown", [firstMs, stage.knownSinceMs], "unknown")}
      {renderBand("unknown", [endMs, now], state === "removed" ? "removed" : "unknown")}
      {deployed.map((rollout, index) => {
        // The list is newest first.
        const earlier = deployed[index + 1];
        const later = deployed[index - 1];
        const { deployedMs = 0 } = rollout;
        const availableWidth = x(findNextBandMs(deployedMs)) - x(deployedMs);
        const labels = listLabelCandidates(rollout, { before: earlier, stage, app });
        const label = labels.find((it) => estimateTextWidth(it) < availableWidth);
        const untilMs = Math.min(later?.deployedMs ?? endMs, findRemovalMs(deployedMs));
        return renderBand("ran", [deployedMs, untilMs], label);
      })}
      {rollouts.map((it) => renderBand("deploying", [it.startedMs, it.endedMs ?? findRemovalMs(it.startedMs)]))}
      {rollouts.map(
        ({ failure }) => failure && renderBand("failing", [failure.sinceMs, failure.untilMs ?? findRemovalMs(failure.sinceMs)]),
      )}
    </>
  );
}

/** The version that a rollout deployed or kept, or else its commit. The longest label comes first. */
function listLabelCandidates(
  rollout: Pick<ListedRollout, "commit" | "versions">,
  { before = {}, stage, app }: { before?: CommitDescription | undefined; stage: AppStage; app: string },
): readonly string[] {
  const versions = sortVersionsByRelevance(rollout, [...stage.rollouts, ...stage.before], app);
  const previous = new Set(before.versions?.map(formatVersion));
  const version = versions.find((it) => !previous.has(formatVersion(it))) ?? versions[0];
  if (version === undefined) return [shortenSha(rollout.commit)];
  const label = `${getVersionOwner(getObjectName(app), version)} ${version.version}`.trimStart();
  return [label + formatValuesNote(version), label];
}

/** The newest band is often too short for a label, and a version that failed has no band. */
function CurrentLabel({ stage, x, app }: LaneProps & { app: string }) {
  const { name, state, current, pending } = stage;
  const [start = 0, end = 0] = x.range();
  if (state === "removed" || state === "unknown") return null;
  const withState = (label: string) => (state === "deployed" ? label : `${getStateLabel(state)}: ${label}`);
  const labels = pending ? [formatPendingState(stage)] : listLabelCandidates(current, { stage, app }).map(withState);
  return (
    <text class="newest" x={end} y={14}>
      {labels.find((it) => estimateTextWidth(name) + estimateTextWidth(it) < end - start)}
    </text>
  );
}

/** If rollouts are crowded, the successful ones shrink, and the others are drawn on top. */
function Symbols({ stage, x }: LaneProps) {
  const isSuccessful = (it: ListedRollout) => it.outcome === "deployed";
  const positions = stage.rollouts.map((it) => x(it.startedMs));
  // The rollouts are newest first, so the previous position is further to the right.
  const isCrowded = positions.filter((at, index) => (positions[index - 1] ?? Infinity) - at < 16).length > positions.length / 3;
  const sorted = stage.rollouts.toReversed().toSorted((one, other) => Number(isSuccessful(other)) - Number(isSuccessful(one)));
  return sorted.map((it) => (
    <a key={it.startedMs} href={toHref(it.address)} tabindex={-1}>
      <title>
        {[
          `${getStateLabel(it.outcome)}: ${shortenSha(it.commit)} ${it.title}`,
          ...(it.versions ?? []).map(formatFullVersion),
          formatLocalTime(it.startedMs),
        ].join("\n")}
      </title>
      <g transform={`translate(${x(it.startedMs) - 8} ${lane.symbolsAt})`}>
        <line class="stem" x1={8} x2={8} y1={12} y2={lane.bandAt - lane.symbolsAt} />
        {isCrowded && isSuccessful(it) ? <circle class="small" cx={8} cy={11} r={3.5} /> : <Glyph state={it.outcome} />}
      </g>
    </a>
  ));
}

function Legend({ stages }: { stages: readonly AppStage[] }) {
  const outcomes = new Set(stages.flatMap((stage) => stage.rollouts.map((it) => it.outcome)));
  const bands = { ran: "running", deploying: "deploying", failing: "failing" };
  return (
    <ul class="legend">
      {[...outcomes].toSorted().map((it) => (
        <li key={it}>
          <StateBadge state={it} />
        </li>
      ))}
      {Object.entries(bands).map(([kind, text]) => (
        <li key={kind}>
          <svg class={`band ${kind}`} width="24" height="12" aria-hidden="true">
            <rect width="24" height="12" />
          </svg>
          {text}
        </li>
      ))}
    </ul>
  );
}
