import type { DemoView } from "../demo-view.ts";
import { chat } from "./chat.ts";
import { connectControls, updateControls } from "./controls.ts";
import { draw, element } from "./element.ts";
import { clusters, history } from "./git.ts";
import { nothingLost, order, truth } from "./promises.ts";
import { belowComment, pullRequest } from "./pull-request.ts";
import { explanation, webhooks, words } from "./said.ts";

let latest: DemoView | null = null;
/** The pull request that the user selected in the history, until another one is merged; null for the newest. */
let chosen: number | null = null;

function show(view: DemoView): void {
  if (view.pullRequests[0]?.number !== latest?.pullRequests[0]?.number) chosen = null;
  latest = view;
  document.getElementById("board")?.setAttribute("href", view.boardUrl);
  draw("story", { step: view.step, isLost: false }, () => [
    element("span", {}, view.step ?? "Use the buttons below to try it yourself."),
  ]);
  const { promises } = view;
  draw("true", promises, () => truth(view));
  draw("order", promises, () => order(view));
  draw("lost", promises, () => nothingLost(view));
  draw("clusters", [view.clusters, view.fleet], () => clusters(view));
  draw("git", view.commits, () => history(view));
  const shown = view.pullRequests.find(({ number }) => number === chosen) ?? view.pullRequests[0] ?? null;
  draw("pull", shown, pullRequest);
  draw("checks", shown, belowComment);
  draw("chat", view.chat, chat);
  draw("words", view.words, () => words(view));
  draw("webhooks", view.webhooks, () => webhooks(view));
  draw("explain", view.world.explanation, () => explanation(view));
  updateControls(view);
}

connectControls();
document.addEventListener("click", ({ target }) => {
  const number = target instanceof Element ? target.closest("[data-pull]")?.getAttribute("data-pull") : null;
  if (number === null || number === undefined || latest === null) return;
  chosen = Number(number);
  show(latest);
  document.getElementById("pull-title")?.scrollIntoView();
});

const events = new EventSource("/events");
events.addEventListener("message", ({ data }) => show(JSON.parse(String(data)) as DemoView));
events.addEventListener("error", () =>
  draw("story", { step: null, isLost: true }, () => [
    element("span", { class: "ended" }, "The demo has ended. Start it again with npm run demo."),
  ]),
);
