import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { parseRepositoryKey } from "../core/git/parse-repository.ts";
import { limits } from "../core/limits.ts";
import { buildTemplateContext } from "../core/message/event-document.ts";
import { buildChangeUrl } from "../core/message/links/commit-urls.ts";
import { renderUrl } from "../core/message/webhook/render-url.ts";
import { stripEmoji } from "../core/message/status/strip-emoji.ts";
import type { CommitStatusConfig } from "../core/notification/rule.ts";
import { formatMarkName } from "../core/destination/kinds.ts";
import { truncate } from "../core/text/truncate.ts";
import type { StatusTemplateContext } from "../core/event-schema/event-data.ts";
import { toOneLine } from "../core/text/one-line.ts";
import { isTemplate } from "../core/template/is-template.ts";
import { renderField } from "../core/template/render-field.ts";
import { type CommitMark, markCommits, noMark, buildRolloutLink, type MarkContent, type MarkBatch } from "./commit-marks.ts";
import { formatStatusContext } from "../core/destination/status-context.ts";
import { type StatusWrite, listStatusWrites } from "./commit-status-writes.ts";
import type { Destination } from "./destination.ts";
import { renderOrPark, createTemplateFailure } from "./render-or-park.ts";
import type { HostStatus } from "../ports/git-host.ts";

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
  return {
    getSlot: () => `status ${shared.context}`,
    isSingleRequest: true,
    getContent: (write) => toMarkContent({ ...write, ...shared }),
    async read({ statuses }, { sha }) {
      const found = await statuses.find(sha, shared.context);
      // The default link is not compared: it can change when the pull request becomes known, which must not cost a write.
      return found === null ? noMark : { id: 0, ...toMarkContent({ ...found, targetUrl: shared.targetUrl && found.targetUrl }) };
    },
    async write({ statuses }, { sha, state, description, priority }) {
      const targetUrl = shared.targetUrl || buildChangeUrl(attempt.message, sha);
      const write = () => statuses.write(sha, { state, description, ...shared, targetUrl }, { gitRepo, priority });
      const upcoming = { ...statusKey, sha, isOwnCommit: sha === commit, isOutcome: state !== "pending", now: io.now() };
      if (io.otherWriters === undefined) await write();
      else {
        const overwritten = await io.otherWriters.watch(upcoming, statuses, write);
        if (overwritten !== "") onOtherWriter(overwritten);
      }
      return 0;
    },
  };
}

function toMarkContent({ state, description, targetUrl }: HostStatus): MarkContent {
  return { state, text: `${description}\n${targetUrl}` };
}
