import type { ClusterView, CommitView, DemoView } from "../demo-view.ts";
import { element, mark, sha, time } from "./element.ts";

/** The clusters, and what each of them really runs, regardless of what Fleet reports. */
export function clusters({ clusters, fleet }: DemoView): readonly HTMLElement[] {
  const cards = clusters.map(cluster);
  const claim = fleet.isReady ? "Ready" : "not Ready";
  const shown =
    fleet.commit === ""
      ? element("p", { class: "note" }, "Fleet has not reported a commit yet.")
      : element(
          "p",
          { class: "note" },
          "GitRepo status in Fleet: ",
          sha(fleet.commit),
          ` ${claim}`,
          fleet.pinnedTo === "" ? null : ` (pinned to ${fleet.pinnedTo.slice(0, 7)})`,
        );
  return [element("ul", { class: "clusters" }, ...cards), shown];
}

function cluster({ name, stage, state, behind, apps }: ClusterView): HTMLElement {
  return element(
    "li",
    { class: state },
    element("p", {}, element("strong", {}, name), " ", element("span", { class: "note" }, stage)),
    element("p", { class: "state" }, state === "behind" && behind.length > 0 ? `${behind.join(", ")} not up to date` : state),
    element("p", { class: "apps note" }, ...(apps.length === 0 ? ["no apps yet"] : apps).map((it) => element("span", {}, it))),
  );
}

/** The branch, newest first, with each commit's pull request and the status that GitHub shows. */
export function history({ commits }: DemoView): readonly HTMLElement[] {
  return [element("ol", { class: "history", reversed: "" }, ...commits.map(commit))];
}

function commit({ sha: name, subject, atMs, pullRequest, isHead, isOnBranch, status, gate }: CommitView): HTMLElement {
  const said = status === null ? "no status yet" : status.description;
  return element(
    "li",
    { class: `${isOnBranch ? "" : "gone"} ${isHead ? "head" : ""}` },
    status === null ? element("span", { class: "mark none", "aria-hidden": "true" }, "○") : mark(status.state),
    element(
      "div",
      {},
      element(
        "p",
        { class: "line" },
        element("span", { class: "subject" }, subject),
        pullRequest === null
          ? null
          : element(
              "button",
              {
                type: "button",
                class: "pill",
                "data-pull": String(pullRequest),
                "data-key": `pull-${pullRequest}`,
                "aria-label": `Show pull request #${pullRequest}`,
              },
              `#${pullRequest}`,
            ),
        isHead ? element("span", { class: "pill head" }, "main") : null,
        isOnBranch ? null : element("span", { class: "pill" }, "removed by force-push"),
      ),
      element("p", { class: "note" }, sha(name), ` ${said}`),
      gate === null
        ? null
        : element(
            "p",
            { class: "note" },
            element("strong", {}, gate.state === "success" ? "Gate passed" : "Gate not passed"),
            `: ${gate.description}`,
          ),
    ),
    element("time", {}, time(atMs)),
  );
}
