import { valuesRemark } from "../fleet/values-remark.ts";
import type { PullRequest } from "../git/relation.ts";
import { limits } from "../limits.ts";
import type { NamedApp } from "../rollout/named-apps.ts";
import type { Brief } from "../template/brief-data.ts";
import { linkTarget } from "../template/escape-markdown.ts";
import { oneLine } from "../template/one-line.ts";
import { type AppsInStage, appText, clustersText, stageNaming, statementText, versionText } from "./app-words.ts";
import { commitUrls } from "./commit-urls.ts";
import { degradedSentence, failureSentence } from "./failure-sentence.ts";
import type { Message } from "./message.ts";
import { shortSha } from "./names.ts";
import { offlineText, progress } from "./progress.ts";
import type { Sentence } from "./sentence.ts";
import { failedCommit, withoutBlame } from "./standing-failure.ts";
import { asReason, summary } from "./summary.ts";
import { workloadLinkTitle } from "./workload-link.ts";

interface Verdict {
  readonly icon: string;
  /** See `Statement.verb`. */
  readonly verb: string;
  /** The number of clusters that it is true of. */
  readonly count: number;
  readonly rest?: string;
  readonly cause?: Sentence;
}

/** The message for a chat. */
export function briefOf(message: Message): Brief {
  const { gitRepo, target, installation = "" } = message;
  const deployed = { gitRepo: gitRepo.name, target, apps: message.apps };
  const named = stageNaming([deployed])(deployed);
  const verdict = verdictOf(message);
  const line = verdict === undefined ? summary(message) : headlineOf(message, { ...verdict, ...named });
  const headline = installation === "" ? line : `${installation}: ${line}`;
  const cause = verdict?.cause === undefined ? "" : asReason(message, verdict.cause).reason;
  const changes = verdict === undefined ? [] : changesOf(message);
  const workload = cause === "" ? [] : [linkOf({ title: workloadLinkTitle, url: message.rollout.workloadUrl ?? "" })];
  return {
    headline,
    cause,
    links: [...changes, ...workload].filter((it) => it.url !== ""),
    text: [headline, cause, ...changes.map((it) => `${it.title} ${it.byline}`.trim())].filter(Boolean).join(" · "),
    apps: (gitRepo.name === "" ? [] : named.apps).map(({ before = "", ...app }) => ({
      name: app.name,
      before,
      after: versionText(app) + valuesRemark(app),
    })),
    stage: named.stage,
  };
}

function headlineOf(message: Message, { icon, verb, count, rest = "", apps, more, stage }: Verdict & AppsInStage): string {
  // Several GitRepos may have this bundle, and without a stage only their names tell them apart.
  const ofGitRepo = message.apps?.counts === undefined ? "" : ` (${message.gitRepo.name})`;
  const clusters = count === 0 ? "" : (message.apps?.cluster ?? clustersText(count, countsOf(message).total) + ofGitRepo);
  const places = [stage || clusters].filter(Boolean);
  // Trouble that comes later is about the version that runs, and not about the step to it.
  const isLater = message.event === "GitRepoDegraded" || message.rollout.failure?.isDrift === true;
  // The version that runs again after a rollback must not read as the one that was rolled back.
  const isBack = (it: NamedApp) => message.event === "GitRepoRolledBack" && it.before === undefined;
  const subjects = apps.map((it) => appText(isBack(it) ? { name: it.name } : isLater ? { ...it, before: undefined } : it));
  const statement = statementText({ subjects, more, verb, places, isOnClusters: stage === "" });
  // Without a version or a link, only the commit tells two messages apart.
  const isBare = apps.every((it) => it.version === undefined) && changesOf(message).every((it) => it.url === "");
  return `${icon} ${statement}${isBare ? ` (${shortSha(message.commit)})` : ""}${rest}`;
}

function countsOf({ apps, rollout }: Message) {
  return apps?.counts ?? rollout.clusters;
}

/** undefined for an event that is not about a rollout. */
function verdictOf(message: Message): Verdict | undefined {
  const { event, rollout, endsFailure } = message;
  const { ready, total } = countsOf(message);
  if (event === "GitRepoDeploying") return { icon: "⏳", verb: "is on the way to", count: total };
  if (event === "GitRepoWaiting")
    return { icon: "⏳", verb: "is not yet deployed to", count: total - ready, cause: progress(rollout) };
  if (event === "GitRepoFailed" || event === "GitRepoDegraded") return troubleOf(message);
  const success = { count: ready, rest: `${offlineText(rollout)}${endsFailure === true ? "; the failure is over" : ""}` };
  if (event === "GitRepoRolledBack")
    return { ...success, icon: "↩️", verb: "was rolled back in", rest: ` to ${shortSha(message.rolledBackTo)}${success.rest}` };
  if (event !== "GitRepoReady") return undefined;
  if (rollout.clusters.total === 0 && message.apps?.listed[0]?.isRemoved !== true)
    return { ...success, icon: "🗑️", verb: "has no clusters in" };
  const isChanged =
    rollout.changed && (message.apps?.isUnchanged !== true || message.apps.listed.some((it) => it.before !== undefined));
  if (isChanged || endsFailure === true) return { ...success, icon: "✅", verb: "is deployed to" };
  return { ...success, icon: "➖", verb: "has no changes in" };
}

function troubleOf(message: Message): Verdict {
  const { event, rollout } = message;
  const count = Math.min(rollout.clusters.failed, countsOf(message).total);
  const cause = event === "GitRepoDegraded" ? degradedSentence(rollout) : failureSentence(rollout);
  if (rollout.failure?.isDrift === true) return { icon: "⚠️", verb: "was changed outside git in", count, cause };
  if (event === "GitRepoDegraded") return { icon: "❌", verb: "is no longer healthy in", count, cause };
  if (failedCommit(message) !== undefined) return { icon: "❌", verb: "failed in", count, cause };
  return { icon: "⚠️", verb: "is failing in", count, cause: withoutBlame(message, cause) };
}

/** The pull requests, or else the commit. */
function changesOf(message: Message): Brief["links"] {
  const { pullRequests, commitText, commit } = message;
  const { commitUrl, compareUrl } = commitUrls(message);
  if (pullRequests.length === 0 && !commitText?.firstLine && commitUrl === "") return [];
  if (pullRequests.length === 0)
    return [linkOf({ title: commitText?.firstLine || shortSha(commit), url: commitUrl, author: commitText?.author })];
  const listed = pullRequests.slice(0, limits.namesInDescriptionMax).map((it) => ({ ...it, title: it.title || `#${it.number}` }));
  const more = pullRequests.length - listed.length;
  return [...listed, ...(more > 0 ? [{ title: `and ${more} more`, url: compareUrl || commitUrl }] : [])].map(linkOf);
}

/** The address comes from the git host. No character of it may end a link. */
function linkOf({
  title,
  url,
  author,
  mergedBy,
}: Pick<PullRequest, "title" | "url" | "author" | "mergedBy">): Brief["links"][number] {
  const parsed = URL.parse(url);
  return {
    title: oneLine(title) || "(no title)",
    url: parsed !== null && /^https?:$/.test(parsed.protocol) ? linkTarget(parsed) : "",
    byline: oneLine([author && `by ${author}`, mergedBy && `merged by ${mergedBy}`].filter(Boolean).join(", ")),
  };
}
