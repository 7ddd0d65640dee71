import type { Outcome } from "../core/delivery/stream/outcome.ts";
import { repositoryKeyOf } from "../core/git/parse-repository.ts";
import { limits } from "../core/limits.ts";
import { templateContext } from "../core/message/event-document.ts";
import { changeUrl } from "../core/message/links/commit-urls.ts";
import { renderUrl } from "../core/message/webhook/render-url.ts";
import { withoutEmoji } from "../core/message/status/without-emoji.ts";
import type { CommitStatusConfig } from "../core/notification/rule.ts";
import { placeName } from "../core/destination/kinds.ts";
import { cut } from "../core/text/cut.ts";
import type { StatusTemplateContext } from "../core/event-schema/event-data.ts";
import { oneLine } from "../core/text/one-line.ts";
import { renderField } from "../core/template/render-field.ts";
import { type CommitMark, markCommits, nothingShown, rolloutLink, type MarkContent, type Marking } from "./commit-marks.ts";
import { statusContext } from "../core/destination/status-context.ts";
import { type StatusWrite, statusWrites } from "./commit-status-writes.ts";
import type { Destination } from "./destination.ts";
import { rendered, templateFailed } from "./rendered.ts";
import type { HostStatus } from "../ports/git-host.ts";

/** Commit statuses. `statusWrites` chooses the status for each commit, and `markCommits` writes them. */
export const commitStatus: Destination<CommitStatusConfig> = {
  async apply(attempt, io, signal): Promise<Outcome> {
    const { message, stream, config, instance } = attempt;
    const statusName = placeName(config, message);
    if (statusName === "") return templateFailed("commitStatus.context", "produces an empty name");
    const templateData = () => templateContext(message, stream);
    const targetUrl = rendered("commitStatus.targetUrl", () =>
      config.targetUrl === "" ? rolloutLink(attempt) : renderUrl(config, { source: config.targetUrl, context: templateData }),
    );
    if (typeof targetUrl !== "string") return targetUrl;
    const writes: StatusWrite[] = [];
    for (const write of statusWrites(message, config)) {
      const description = rendered("commitStatus.description", () => describe(write, { config, stream }));
      if (typeof description !== "string") return description;
      writes.push({ ...write, description });
    }
    const context = statusContext({ name: instance.name, place: statusName });
    const marking = { attempt, io, writes };
    const overwritten: string[] = [];
    const mark = statusMark({ context, targetUrl }, marking, (sha) => overwritten.push(sha));
    const outcome = await markCommits(mark, marking, signal);
    const [sha] = overwritten;
    return outcome.kind === "delivered" && sha !== undefined ? { ...outcome, otherWriter: { context, sha } } : outcome;
  },
};

/** Renders the description. A commit that only shares the result of another commit keeps the default text. */
function describe(
  { about, state, description }: StatusWrite,
  { config, stream }: { config: CommitStatusConfig; stream: string },
): string {
  if (config.description === "" || about === null) return description;
  const context: StatusTemplateContext = { ...templateContext(about, stream), status: { state, description } };
  const text = renderField(config, { source: config.description, contentType: "text/plain", context });
  return cut(withoutEmoji(oneLine(text)), limits.statusDescriptionMax);
}

function statusMark(
  shared: Pick<HostStatus, "context" | "targetUrl">,
  { attempt, io }: Marking,
  onOtherWriter: (sha: string) => void,
): CommitMark {
  const { gitRepo, commit } = attempt.message;
  const place = { repository: repositoryKeyOf(gitRepo.repo), context: shared.context };
  return {
    slotOf: () => `status ${shared.context}`,
    writesOnce: true,
    contentOf: (write) => contentOf({ ...write, ...shared }),
    async ask({ statuses }, { sha }) {
      const found = await statuses.find(sha, shared.context);
      // The default link is not compared: it can change when the pull request becomes known, which must not cost a write.
      return found === null
        ? nothingShown
        : { id: 0, ...contentOf({ ...found, targetUrl: shared.targetUrl && found.targetUrl }) };
    },
    async write({ statuses }, { sha, state, description, worth }) {
      const targetUrl = shared.targetUrl || changeUrl(attempt.message, sha);
      const write = () => statuses.write(sha, { state, description, ...shared, targetUrl }, { gitRepo, worth });
      const coming = { ...place, sha, isOwnCommit: sha === commit, isOutcome: state !== "pending", now: io.now() };
      if (io.otherWriters === undefined) await write();
      else {
        const overwritten = await io.otherWriters.watch(coming, statuses, write);
        if (overwritten !== "") onOtherWriter(overwritten);
      }
      return 0;
    },
  };
}

function contentOf({ state, description, targetUrl }: HostStatus): MarkContent {
  return { state, text: `${description}\n${targetUrl}` };
}
