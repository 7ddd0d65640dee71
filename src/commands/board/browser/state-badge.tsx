import { stageStateNames } from "../../../core/history/queries/state-names.ts";
import { capitalize } from "../../../core/text/letter-case.ts";

/** SVG paths in a 16 by 16 box. Each is drawn on a shape, so that no state is distinguished by colour alone. */
const glyphs = {
  check: "M4.8 8.2l2.2 2.2 4.2-4.6",
  lowCheck: "M5.4 10.2l1.8 1.8 3-3.8",
  cross: "M5.4 5.4l5.2 5.2m0-5.2l-5.2 5.2",
  bang: "M8 6v3.6m0 2.5v.1",
  arrow: "M4.6 8h6.6M8.4 5.2L11.2 8l-2.8 2.8",
  back: "M6.6 4.4L4.4 6.6l2.2 2.2M4.6 6.6H9a2.4 2.4 0 010 4.8H8",
  clock: "M8 4.6V8l2.4 1.6",
  dash: "M5 8h6",
  lowDash: "M5.6 10.4h4.8",
  pause: "M6.3 5.4v5.2m3.4-5.2v5.2",
  skip: "M4.8 5.4L7.4 8l-2.6 2.6m4-5.2L11.4 8l-2.6 2.6",
  pulse: "M3.6 8.2h2l1.4-3 2 5.6 1.4-2.6h2",
} as const;

const circle = "M8 .5a7.5 7.5 0 100 15 7.5 7.5 0 000-15z";
const square = "M3.5 1h9A2.5 2.5 0 0115 3.5v9a2.5 2.5 0 01-2.5 2.5h-9A2.5 2.5 0 011 12.5v-9A2.5 2.5 0 013.5 1z";
const triangle = "M6.7 1.5a1.5 1.5 0 012.6 0l6.4 11.3a1.5 1.5 0 01-1.3 2.2H1.6a1.5 1.5 0 01-1.3-2.2z";

/** The states of targets, rollouts and clusters, and of the page itself. */
const stateStyles = {
  deployed: ["good", circle, "check"],
  ready: ["good", circle, "check"],
  recovered: ["good", triangle, "lowCheck"],
  deploying: ["busy", circle, "arrow"],
  updating: ["busy", circle, "arrow"],
  waiting: ["wait", circle, "clock"],
  paused: ["wait", circle, "pause"],
  heldUp: ["wait", square, "pause"],
  offline: ["wait", triangle, "lowDash"],
  rolledBack: ["wait", square, "back"],
  failed: ["bad", square, "cross"],
  degraded: ["bad", triangle, "bang"],
  silent: ["wait", triangle, "bang"],
  unready: ["wait", triangle, "bang"],
  behind: ["wait", square, "clock"],
  replaced: ["plain", circle, "skip"],
  removed: ["plain", circle, "dash"],
  unknown: ["plain", square, "dash"],
  live: ["good", circle, "pulse"],
  stale: ["bad", triangle, "bang"],
} as const;

export type BadgeState = keyof typeof stateStyles;

const badgeNames: Readonly<Record<BadgeState, string>> = {
  ...stageStateNames,
  ready: "ready",
  updating: "updating",
  paused: "paused",
  offline: "offline",
  live: "live",
  stale: "stale",
};

export const getStateLabel = (state: BadgeState) => capitalize(badgeNames[state]);
export const getStateTone = (state: BadgeState) => stateStyles[state][0];
export const needsAttention = (state: BadgeState) => state === "unknown" || ["bad", "wait"].includes(getStateTone(state));

/** The symbol of a state, for use inside an SVG. */
export function Glyph({ state }: { state: BadgeState }) {
  const [tone, shape, glyph] = stateStyles[state];
  return (
    <g class={`glyph ${tone}`}>
      <path class="shape" d={shape} />
      <path class="line" d={glyphs[glyph]} />
    </g>
  );
}

/** A state as a symbol and a label. */
export function StateBadge({ state, text = getStateLabel(state) }: { state: BadgeState; text?: string }) {
  return (
    <span class={`mark ${getStateTone(state)}`}>
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <Glyph state={state} />
      </svg>
      {text}
    </span>
  );
}
