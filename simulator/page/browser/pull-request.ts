import type { CommentView, MarkdownNode, PullRequestView, StatusView } from "../demo-view.ts";
import { element, mark, sha, time } from "./element.ts";

/** A pull request as GitHub would show it: its title, and the comment that Signalman keeps up to date. */
export function pullRequest(shown: PullRequestView | null): readonly HTMLElement[] {
  if (shown === null) return [element("p", { class: "empty" }, "No pull request yet. The walkthrough merges one shortly.")];
  const { number, title, author, mergeCommitSha, comments } = shown;
  const [first] = comments;
  const isMerged = mergeCommitSha !== null;
  return [
    element(
      "div",
      { class: "pull" },
      element("h3", {}, `${title} `, element("span", { class: "number" }, `#${number}`)),
      element("span", { class: isMerged ? "badge merged" : "badge" }, isMerged ? "Merged" : "Open"),
      element("span", { class: "note" }, `by ${author}`),
    ),
    ...(first === undefined ? beforeComment(shown) : [comment(first)]),
  ];
}

/** Until there is an outcome, only the merge commit's status shows the rollout's progress. */
function beforeComment({ mergeCommitSha, mergeStatus }: PullRequestView): readonly HTMLElement[] {
  const hint = element("p", { class: "empty" }, "Signalman comments when the change is deployed or fails.");
  if (mergeCommitSha === null || mergeStatus === null) return [hint];
  const box = element(
    "section",
    { class: `checks ${mergeStatus.state}`, "aria-label": "Status of the merge commit" },
    element("p", { class: "headline" }, "Merged as ", sha(mergeCommitSha)),
    element("ul", {}, statusRow(mergeStatus)),
  );
  return [box, hint];
}

/** The rest of a pull request: the comments that announce a failure, and its checks. */
export function belowComment(shown: PullRequestView | null): readonly HTMLElement[] {
  if (shown === null) return [];
  const announcements = shown.comments.slice(1).map(comment);
  return shown.statuses.length === 0 ? announcements : [...announcements, checks(shown)];
}

function comment({ author, isEdited, atMs, body }: CommentView): HTMLElement {
  return element(
    "section",
    { class: "comment", "aria-label": `Comment by ${author}` },
    element(
      "p",
      { class: "by" },
      element("strong", {}, author.replace("[bot]", "")),
      element("span", { class: "pill" }, "bot"),
      element("span", { class: "note" }, `${isEdited ? "edited" : "commented"} at ${time(atMs)}`),
    ),
    element("div", { class: "markdown" }, ...body.map(wideMarkdown)),
  );
}

/** A table may be wider than the screen, so it gets its own scrollbar. */
function wideMarkdown(node: MarkdownNode): HTMLElement | string {
  const made = markdown(node);
  if (!(made instanceof HTMLElement) || made.tagName !== "TABLE") return made;
  return element("div", { class: "wide", tabindex: "0", role: "region", "aria-label": "Table" }, made);
}

function markdown(node: MarkdownNode): HTMLElement | string {
  if (typeof node === "string") return node;
  const key = node.tag === "details" ? { "data-key": "details" } : {};
  const link = node.href === undefined ? {} : { href: node.href, target: "_blank", rel: "noopener" };
  return element(node.tag, { ...key, ...link }, ...node.children.map(markdown));
}

const headlines: Readonly<Record<string, string>> = {
  success: "All checks have passed",
  pending: "Some checks haven’t completed yet",
  failure: "Some checks were not successful",
};

function checks({ statuses }: PullRequestView): HTMLElement {
  const worst = ["failure", "error", "pending"].find((state) => statuses.some((it) => it.state === state)) ?? "success";
  return element(
    "section",
    { class: `checks ${worst}`, "aria-label": "Checks" },
    element("p", { class: "headline" }, mark(worst), headlines[worst === "error" ? "failure" : worst] ?? ""),
    element("ul", {}, ...statuses.map(statusRow)),
  );
}

function statusRow({ context, state, description }: StatusView): HTMLElement {
  const text = element("div", {}, element("strong", {}, context), element("span", { class: "note" }, ` — ${description}`));
  return element("li", {}, mark(state), text);
}
