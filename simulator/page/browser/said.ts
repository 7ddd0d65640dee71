import type { DemoView, SaidView, StatusView, WebhookView, WordView } from "../demo-view.ts";
import { element, mark, sha, time } from "./element.ts";

/** Each "deployed" report of the naive reader, next to Signalman's status for the same commit. */
export function words({ words, promises: { clusterCount } }: DemoView): readonly HTMLElement[] {
  if (words.length === 0) return [element("p", { class: "empty" }, "No reports yet.")];
  const rows = words.map((it) => word(it, clusterCount));
  const heads = ["Commit", "Fleet’s Ready condition", "Signalman"].map((text) => element("th", { scope: "col" }, text));
  return [element("table", { class: "words" }, element("thead", {}, element("tr", {}, ...heads)), element("tbody", {}, ...rows))];
}

function word({ commit, subject, naive, signalman }: WordView, clusterCount: number): HTMLElement {
  return element(
    "tr",
    {},
    element("th", { scope: "row" }, sha(commit), element("span", { class: "subject" }, subject)),
    naiveCell(naive, clusterCount),
    signalman === null ? element("td", { class: "note" }, "no outcome yet") : signalmanCell(signalman, clusterCount),
  );
}

function naiveCell({ atMs, held, isBorneOut: isTrue }: SaidView, clusterCount: number): HTMLElement {
  return element(
    "td",
    { class: isTrue ? "right" : "wrong", "data-label": "Ready" },
    element("strong", {}, isTrue ? "Ready (correct)" : "Ready (too early)"),
    element("span", { class: "note" }, `${time(atMs)}: running on ${held} of ${clusterCount} clusters`),
  );
}

function signalmanCell({ atMs, held, isBorneOut, state, description }: SaidView & StatusView, clusterCount: number): HTMLElement {
  const isTrue = state !== "success" || isBorneOut;
  return element(
    "td",
    { class: isTrue ? "right" : "wrong", "data-label": "Signalman" },
    element("strong", {}, mark(state), ` ${description}`),
    element(
      "span",
      { class: "note" },
      state === "success" ? `${time(atMs)}: running on ${held} of ${clusterCount} clusters` : time(atMs),
    ),
  );
}

/** Draws the received webhooks, newest first. Each body can be unfolded. */
export function webhooks({ webhooks }: DemoView): readonly HTMLElement[] {
  if (webhooks.length === 0) return [element("p", { class: "empty" }, "No webhooks received yet.")];
  return [element("ol", { class: "webhooks" }, ...webhooks.map(webhook))];
}

function webhook({ id, atMs, status, type, sequence, summary, body }: WebhookView): HTMLElement {
  const isTaken = status >= 200 && status < 300;
  return element(
    "li",
    {},
    element(
      "details",
      { "data-key": `${id}-${atMs}` },
      element(
        "summary",
        { "data-key": `summary-${id}-${atMs}` },
        element("span", { class: isTaken ? "answer-code taken" : "answer-code refused" }, status === 0 ? "…" : String(status)),
        element("span", { class: "what" }, element("strong", {}, type), ` ${summary}`),
        element("time", {}, time(atMs)),
      ),
      element("p", { class: "note" }, `webhook-id ${id}, sequence ${sequence}`),
      element("pre", { tabindex: "0" }, pretty(body)),
    ),
  );
}

function pretty(body: string): string {
  try {
    return JSON.stringify(JSON.parse(body), null, 2);
  } catch {
    return body; // a body from a custom template need not be JSON
  }
}

/** `signalman explain`, as a terminal would show it. */
export function explanation({ world: { explanation } }: DemoView): readonly HTMLElement[] {
  return [
    element("p", { class: "command" }, "$ signalman explain fleet-default/shop"),
    element("pre", { class: "terminal", tabindex: "0", "aria-label": "Output of signalman explain" }, explanation || "…"),
  ];
}
