import { hash } from "node:crypto";
import type { RestEndpointMethodTypes } from "@octokit/rest";
import type { SendOutcome } from "../../core/delivery/stream/outcome.ts";
import { buildTemplateContext } from "../../core/message/event-document.ts";
import { renderUrl } from "../../core/message/webhook/render-url.ts";
import { formatCheckRunPage } from "../../core/message/status/check-run-page.ts";
import { findOwnStatus } from "../../core/message/status/status-description.ts";
import { escapeMarkdown } from "../../core/text/escape-markdown.ts";
import type { CheckRunConfig } from "../../core/destination/kinds/check-run.ts";
import { formatMarkName } from "../../core/destination/kinds.ts";
import type { Message } from "../../core/message/message.ts";
import { isTemplate } from "../../core/template/is-template.ts";
import { paginate } from "./pagination.ts";
import {
  type CommitMark,
  markCommits,
  noMark,
  buildRolloutLink,
  getRunningCommit,
  type ShownMark,
  withheldSuccess,
} from "../../destinations/commit-marks.ts";
import type { MarkContent } from "../../destinations/write-rules.ts";
import {
  type AuthoredMark,
  findBlockingMark,
  formatAuthorTag,
  isOwnAuthor,
  listOwnIds,
  splitAuthorTag,
} from "../../destinations/mark-authors.ts";
import { formatStatusContext } from "../../core/destination/status-context.ts";
import { type StatusWrite, listStatusWrites } from "../../destinations/commit-status-writes.ts";
import type { Attempt, Destination, Instance } from "../../destinations/destination.ts";
import { renderOrPark } from "../../destinations/render-or-park.ts";
import { getWriterKey } from "../../destinations/writer-key.ts";
import { type GitHubContext, getRepoParams } from "./context.ts";
import { toPriorityHeaders } from "./throttled-fetch.ts";
import type { GitHubRepository } from "./github-host.ts";

/**
 * Check runs: the text of a commit status, plus a page about clusters and errors. A run is created once for a commit and updated
 * in place. If a completed run must be in progress again, a new run is created. Our run is found by our App and its
 * `external_id`. It never has the name of a status: a branch rule that requires that name would wait for both
 * (github-facts §1.2).
 */
export const checkRunDestination: Destination<CheckRunConfig, GitHubRepository> = {
  getContent({ message, config }) {
    if (isTemplate(config.detailsUrl)) return message;
    return listCheckRunWrites(message).map((it) => [it.description, renderPage(it, message)]);
  },
  async apply(attempt, io, signal): Promise<SendOutcome> {
    const { message, stream, config } = attempt;
    const context = () => buildTemplateContext(message, stream);
    const detailsUrl = renderOrPark("checkRun.detailsUrl", () =>
      config.detailsUrl === "" ? buildRolloutLink(attempt) : renderUrl(config, { source: config.detailsUrl, context }),
    );
    if (typeof detailsUrl !== "string") return detailsUrl;
    const writes = listCheckRunWrites(message);
    return await markCommits(createCheckRunMark(attempt, detailsUrl), { attempt, io, writes }, signal);
  },
};

function listCheckRunWrites(message: Message): readonly StatusWrite[] {
  return listStatusWrites(message, { type: "checkRun", pullRequestHeads: false });
}

function renderPage({ sha, state, description }: StatusWrite, message: Message): string {
  // The page is about the whole GitRepo, and must not show the errors of another app under a success.
  const hasOwnResult = findOwnStatus(sha, message) !== undefined && (state !== "failure" || message.rollout.failure === null);
  return sha === getRunningCommit(message) && !hasOwnResult ? formatCheckRunPage(message) : escapeMarkdown(description);
}

export function getCheckRunSlot(name: string, writer: string): string {
  return `check ${name} ${writer}`;
}

type Conclusion = "success" | "failure" | "cancelled";

/** `error` becomes "cancelled": the commit was not deployed and never will be, but it did not fail. */
const conclusions: Readonly<Record<Exclude<StatusWrite["state"], "pending">, Conclusion>> = {
  success: "success",
  failure: "failure",
  error: "cancelled",
};
const states: Readonly<Record<string, StatusWrite["state"]>> = { success: "success", failure: "failure", cancelled: "error" };

/** `detailsUrl` is "" to link to GitHub's own page. */
function createCheckRunMark(
  { message, stream, config, instance, rule }: Attempt<CheckRunConfig>,
  detailsUrl: string,
): CommitMark<GitHubRepository> {
  const name = formatStatusContext({ name: instance.name, markName: formatMarkName(config, message) });
  const streamId = hash("sha256", [instance.cluster, stream].join("\n"), "base64url");
  return {
    // Another account's run cannot be updated.
    getSlot: () => getCheckRunSlot(name, getWriterKey(rule)),
    isSingleRequest: true,
    // An update of our run stays hidden if another installation has created a newer run.
    mayHideOthers: ({ state }) => state === "success" || state === "failure",
    getContent: (write) =>
      toMarkContent({ state: write.state, title: write.description, summary: renderPage(write, message), detailsUrl }),
    read: (github, { sha }) => fetchCurrentMark(github, { sha, name, streamId, instance, isLinked: detailsUrl !== "" }),
    async write(github, write, { id, state: shown }) {
      const { state, repeats } = write;
      // A completed run cannot be reopened: GitHub returns 200 but keeps the old outcome (Mergifyio/mergify#1989). So create a
      // new run; GitHub shows the newest run of a name.
      const isUpdated = id !== 0 && (state !== "pending" || shown === "pending");
      const content = {
        ...getRepoParams(github),
        ...(state === "pending"
          ? { status: "in_progress" as const }
          : { status: "completed" as const, conclusion: conclusions[state] }),
        ...(detailsUrl !== "" && { details_url: detailsUrl }),
        output: { title: write.description, summary: repeats ? escapeMarkdown(write.description) : renderPage(write, message) },
        external_id: `${streamId} ${formatAuthorTag({ ids: listOwnIds(instance), hasSucceeded: repeats !== undefined })}`,
        headers: toPriorityHeaders(write.priority),
      };
      if (isUpdated) {
        await github.octokit.rest.checks.update({ ...content, check_run_id: id });
        return id;
      }
      const { data } = await github.octokit.rest.checks.create({
        ...content,
        name,
        head_sha: write.sha,
      });
      // A truncated response arrives as a string. The state on GitHub is then unknown.
      if (typeof data.id !== "number") throw new Error("GitHub's response does not contain a check run");
      return data.id;
    },
  };
}

interface RunQuery {
  readonly sha: string;
  readonly name: string;
  readonly streamId: string;
  readonly instance: Instance;
  readonly isLinked: boolean;
}

async function fetchCurrentMark(
  github: GitHubContext,
  { sha, name, streamId, instance, isLinked }: RunQuery,
): Promise<ShownMark> {
  const runs = await listOwnCheckRuns(github, { ref: sha, check_name: name, filter: "all" });
  const marks = runs.map(toAuthoredMark);
  // A run without a tag may be one of ours, from before an upgrade.
  const isOwn = ({ author }: AuthoredMark) => author === null || isOwnAuthor(author, instance);
  const blockedBy = findBlockingMark(marks, isOwn);
  const index = runs.findIndex((it) => it.external_id?.split(" ", 1)[0] === streamId);
  const ours = runs[index];
  if (ours === undefined) return { ...noMark, blockedBy };
  // GitHub shows the newest run. If that is another installation's, our next write needs a new run.
  const id = marks.slice(0, index).every(isOwn) ? ours.id : noMark.id;
  if (marks[index]?.author?.hasSucceeded === true) return { id, ...withheldSuccess, blockedBy };
  return { id, ...toMarkContent({ ...readRun(ours), detailsUrl: isLinked ? (ours.details_url ?? "") : "" }), blockedBy };
}

function toAuthoredMark(run: ListedCheckRun): AuthoredMark {
  const { state, title } = readRun(run);
  return { state, description: title, link: "", author: splitAuthorTag(run.external_id ?? "").author };
}

type DocumentedCheckRun = RestEndpointMethodTypes["checks"]["get"]["response"]["data"];
/** A check run as GitHub lists it. GitHub's API description omits `stale`. */
export type ListedCheckRun = Omit<DocumentedCheckRun, "conclusion"> & {
  readonly conclusion: DocumentedCheckRun["conclusion"] | "stale";
};

/** Our App's check runs on a commit, newest first. Without `filter`, GitHub lists only the newest run of each name. */
export async function listOwnCheckRuns(
  github: GitHubContext,
  query: { ref: string; check_name?: string; filter?: "all" },
): Promise<readonly ListedCheckRun[]> {
  const bot = await github.login();
  const runs = paginate(pagesMax, async (paging) => {
    const { data } = await github.octokit.rest.checks.listForRef({ ...getRepoParams(github), ...query, ...paging });
    return data.check_runs;
  });
  const ours: ListedCheckRun[] = [];
  for await (const run of runs) if (`${run.app?.slug}[bot]` === bot) ours.push(run);
  return ours.toSorted((one, other) => other.id - one.id);
}

/** Pages of 100 check runs that are read for one commit. Every job of every workflow is a check run too. */
const pagesMax = 50;

interface RunText {
  readonly state: StatusWrite["state"];
  readonly title: string;
  readonly summary: string;
  /** "" if no URL is configured. GitHub then shows its own. */
  readonly detailsUrl: string;
}

/** `stale` is GitHub's conclusion for a run that has been in progress for 14 days (github-facts §1.2). */
function readRun({ conclusion, output }: ListedCheckRun): Omit<RunText, "detailsUrl"> {
  const state = conclusion === null || conclusion === "stale" ? "pending" : (states[conclusion] ?? "error");
  return { state, title: output.title ?? "", summary: output.summary ?? "" };
}

/** Pages are long, so only their hash is kept. GitHub may change line ends and trailing white space. */
function toMarkContent({ state, title, summary, detailsUrl }: RunText): MarkContent {
  const page = summary.replaceAll("\r\n", "\n").trimEnd();
  return { state, text: `${title}\n${hash("sha256", page, "base64url")} ${detailsUrl}` };
}
