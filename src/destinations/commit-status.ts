import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { parseRepositoryKey } from "../core/git/parse-repository.ts";
import { limits } from "../core/limits.ts";
import { buildTemplateContext } from "../core/message/event-document.ts";
import { buildChangeUrl, buildCommitUrls, setHostPages } from "../core/message/links/commit-urls.ts";
import { renderUrl } from "../core/message/webhook/render-url.ts";
import { stripEmoji } from "../core/message/status/strip-emoji.ts";
import type { CommitStatusConfig } from "../core/notification/rule.ts";
import { formatMarkName } from "../core/destination/kinds.ts";
import { truncate } from "../core/text/truncate.ts";
import type { StatusTemplateContext } from "../core/event-schema/event-data.ts";
import { toOneLine } from "../core/text/one-line.ts";
import { isTemplate } from "../core/template/is-template.ts";
import { renderField } from "../core/template/render-field.ts";
import { type CommitMark, markCommits, buildRolloutLink, type MarkBatch, type MarkWrite } from "./commit-marks.ts";
import type { MarkContent } from "./write-rules.ts";
import { formatStatusContext } from "../core/destination/status-context.ts";
import { type StatusWrite, listStatusWrites } from "./commit-status-writes.ts";
import type { Attempt, Destination } from "./destination.ts";
import { renderOrPark, createTemplateFailure } from "./render-or-park.ts";
import type { HostStatus, HostStatuses, ListedStatus } from "../ports/git-host.ts";
import { addTagToLink, listOwnIds } from "./mark-authors.ts";
import { readStatusHistory } from "./status-history.ts";

/** Commit statuses. `listStatusWrites` chooses the status for each commit, and `markCommits` writes them. */
export const commitStatusDestination: Destination<CommitStatusConfig> = {
  getContent({ message, config }) {
    if ([config.description, config.targetUrl].some(isTemplate)) return message;
    return listStatusWrites(message, config).map((it) => it.description);
  },
  async apply(attempt, io, signal): Promise<SendOutcome> {
    const { message, stream, config, instance } = attempt;
    const statusName = formatMarkName(config, message);
    if (statusName === "") return createTemplateFailure("commitStatus.context", "produces an empty name");
    const templateData = () => buildTemplateContext(message, stream);
    const targetUrl = renderOrPark("commitStatus.targetUrl", () =>
      config.targetUrl === ""
        ? buildRolloutLink(attempt)
        : renderUrl(config, { source: config.targetUrl, context: templateData }),
    );
    // A result that is not a string is the outcome that parks the message.
    if (typeof targetUrl !== "string") return targetUrl;
    const writes: StatusWrite[] = [];
    for (const write of listStatusWrites(message, config)) {
      const description = renderOrPark("commitStatus.description", () => renderDescription(write, { config, stream }));
      if (typeof description !== "string") return description;
      writes.push({ ...write, description });
    }
    const context = formatStatusContext({ name: instance.name, markName: statusName });
    const batch = { attempt, io, writes };
    const overwritten: string[] = [];
    const mark = createStatusMark({ context, targetUrl }, batch, (sha) => overwritten.push(sha));
    const outcome = await markCommits(mark, batch, signal);
    const [sha] = overwritten;
    return outcome.kind === "delivered" && sha !== undefined ? { ...outcome, otherWriter: { context, sha } } : outcome;
  },
};

/** Renders the description. A commit that only shares the result of another commit keeps the default text. */
function renderDescription(
  { about, state, description }: StatusWrite,
  { config, stream }: { config: CommitStatusConfig; stream: string },
): string {
  if (config.description === "" || about === null) return description;
  const context: StatusTemplateContext = { ...buildTemplateContext(about, stream), status: { state, description } };
  const text = renderField(config, { source: config.description, contentType: "text/plain", context });
  return truncate(stripEmoji(toOneLine(text)), limits.statusDescriptionMax);
}

function createStatusMark(
  shared: Pick<HostStatus, "context" | "targetUrl">,
  { attempt, io }: MarkBatch,
  onOtherWriter: (sha: string) => void,
): CommitMark {
  const { gitRepo, commit } = attempt.message;
  const statusKey = { repository: parseRepositoryKey(gitRepo.repo), context: shared.context };
  /** By commit: the id of the newest status that this attempt has read. It saves the detector of other writers a request. */
  const newestIds = new Map<string, number>();
  async function* listHistory(statuses: HostStatuses, sha: string): AsyncIterable<ListedStatus> {
    for await (const it of statuses.history(sha, shared.context)) {
      newestIds.set(sha, Math.max(it.id, newestIds.get(sha) ?? 0));
      yield it;
    }
  }
  return {
    getSlot: () => `status ${shared.context}`,
    isSingleRequest: true,
    mayHideOthers: ({ state }) => state === "success",
    getContent: (write) => toMarkContent({ ...write, ...shared }),
    read: ({ statuses }, { sha }, known) =>
      readStatusHistory(listHistory(statuses, sha), {
        instance: attempt.instance,
        known,
        // The default link is not compared: it can change when the pull request becomes known, which must not cost a write.
        getContent: (found) => toMarkContent({ ...found, targetUrl: shared.targetUrl && found.targetUrl }),
      }),
    async write({ statuses }, markWrite) {
      const { sha, state, description, priority } = markWrite;
      const link = markWrite.repeats?.link || shared.targetUrl || buildChangeUrl(attempt.message, sha);
      const targetUrl = state === "success" ? link : buildTaggedLink(markWrite, attempt, { link, linkMax: statuses.linkMax });
      const write = () => statuses.write(sha, { state, description, ...shared, targetUrl }, { gitRepo, priority });
      const upcoming = { ...statusKey, sha, isOwnCommit: sha === commit, isOutcome: state !== "pending", now: io.now() };
      if (io.otherWriters === undefined) await write();
      else {
        const newestId = async (of: string, context: string) => newestIds.get(of) ?? (await statuses.newestId(of, context));
        const overwritten = await io.otherWriters.watch(upcoming, { newestId }, write);
        if (overwritten !== "") onOtherWriter(overwritten);
      }
      return 0;
    },
  };
}

/** The link with our tag. If there is no link, or the host would drop it for its length, the commit's page carries the tag. */
function buildTaggedLink(
  { sha, repeats }: MarkWrite,
  { instance, message, rule }: Attempt,
  { link, linkMax = Infinity }: { link: string; linkMax: number | undefined },
): string {
  const author = { ids: listOwnIds(instance), hasSucceeded: repeats !== undefined };
  const tagged = addTagToLink(link, author);
  if (tagged !== "" && tagged.length <= linkMax) return tagged;
  return addTagToLink(buildCommitUrls({ ...setHostPages(rule, message), commit: sha }).commitUrl, author);
}

function toMarkContent({ state, description, targetUrl }: Omit<HostStatus, "context">): MarkContent {
  return { state, text: `${description}\n${targetUrl}` };
}
