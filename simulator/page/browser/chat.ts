import type { ChatMessageView } from "../demo-view.ts";
import { element, time } from "./element.ts";

/**
 * Draws the messages that Slack has received as a channel. Only a link to the board works, because the simulated GitHub has no
 * pages.
 */
export function chat(messages: readonly ChatMessageView[]): readonly HTMLElement[] {
  if (messages.length === 0) return [element("p", { class: "empty" }, "No messages yet.")];
  return [element("ol", {}, ...messages.map(message))];
}

function message({ atMs, texts }: ChatMessageView): HTMLElement {
  return element(
    "li",
    { class: "message" },
    element("img", { src: "/icon.svg", alt: "", width: "32", height: "32" }),
    element(
      "p",
      { class: "by" },
      element("strong", {}, "Signalman"),
      element("span", { class: "pill" }, "app"),
      element("time", {}, time(atMs)),
    ),
    element("p", { class: "text" }, ...texts.map(run)),
  );
}

function run({ text, look, href }: ChatMessageView["texts"][number]): HTMLElement {
  if (href === undefined) return element("span", { class: look }, text);
  return element("a", { class: look, href, target: "_blank", rel: "noopener" }, text);
}
