import type { CrashView, DemoView, OvertakenView } from "../demo-view.ts";
import { type Child, element, sha, time } from "./element.ts";

/** The "True" card: how often Signalman's "deployed" matched the clusters. Fleet's `Ready` is shown only for comparison. */
export function truth({ promises: { naive, signalman } }: DemoView): readonly HTMLElement[] {
  return [
    element("h2", {}, "Accurate"),
    figure({ kept: signalman.said - signalman.wrong, of: signalman.said }, "reports of “deployed” were correct"),
    element("p", { class: "note" }, `For comparison, Fleet reported Ready too early ${naive.wrong} of ${naive.said} times.`),
  ];
}

/** The figure of a card always counts the times that Signalman kept its promise. `queued` ones are neither kept nor broken yet. */
function figure({ kept, of, queued = 0 }: { kept: number; of: number; queued?: number }, what: string): HTMLElement {
  const allKept = queued === 0 ? "figure good" : "figure";
  return element(
    "p",
    { class: kept === of ? allKept : "figure bad" },
    element("strong", {}, `${kept} of ${of + queued}`),
    " ",
    element("em", {}, what),
  );
}

/** The "In commit order" card: the order of the webhooks, and the newest commit that was overtaken. */
export function order({ promises }: DemoView): readonly HTMLElement[] {
  const { count, outOfOrder } = promises.delivered;
  return [
    element("h2", {}, "In commit order"),
    figure({ kept: count - outOfOrder, of: count }, "webhooks arrived in order"),
    promises.overtaken === null
      ? element("p", { class: "note" }, "Merge two pull requests quickly to see that they are reported in order.")
      : overtaken(promises.overtaken),
  ];
}

function overtaken({ commit, subject, description }: OvertakenView): HTMLElement {
  return element(
    "p",
    { class: "note" },
    "A newer commit arrived before ",
    sha(commit),
    ` “${subject}” was deployed. Its status: “${description}”.`,
  );
}

/** The "Nothing lost" card: the webhooks that arrived, and what happened to the messages that were pending at a crash. */
export function nothingLost({ promises: { crashes, delivered } }: DemoView): readonly Child[] {
  const [newest] = crashes;
  return [
    element("h2", {}, "Nothing lost"),
    figure(
      { kept: delivered.count - delivered.twice, of: delivered.count, queued: delivered.waiting },
      "webhooks were delivered exactly once",
    ),
    delivered.waiting === 0
      ? null
      : element("p", { class: "note" }, `${delivered.waiting} queued until the receiver is back online.`),
    newest === undefined
      ? element(
          "p",
          { class: "note" },
          "To test this, take the receiver offline, merge a pull request, crash Signalman, and bring the receiver online.",
        )
      : crash(newest),
  ];
}

function crash({ atMs, pid, upMs, owed, survivors }: CrashView): HTMLElement {
  const back = upMs === null ? "is restarting" : `restarted ${time(upMs - atMs)} later`;
  const [first] = survivors;
  const came = first === undefined ? waiting(owed) : `Delivered at ${time(first.atMs)}: ${first.text}.`;
  return element("p", { class: "note" }, `Process ${pid} was killed (kill -9) at ${time(atMs)} and ${back}. ${came}`);
}

function waiting(owed: number): string {
  return owed === 0 ? "No messages were queued." : `Queued messages stored in Kubernetes: ${owed}.`;
}
