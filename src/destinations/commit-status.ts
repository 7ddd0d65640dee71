import type { Outcome } from "../core/delivery/stream/outcome.ts";
import { limits } from "../core/limits.ts";
import { templateContext } from "../core/message/event-document.ts";
import { renderUrl } from "../core/message/render-url.ts";
import { withoutEmoji } from "../core/message/without-emoji.ts";
import type { CommitStatusConfig } from "../core/notification/rule.ts";
import { placeName } from "../core/notification/github/git-hub-types.ts";
import { cut } from "../core/template/cut.ts";
import type { StatusTemplateContext } from "../core/template/event-data.ts";
import { oneLine } from "../core/template/one-line.ts";
import { renderField } from "../core/template/render-field.ts";
import { wholeList } from "../github/whole-list.ts";
import { type CommitMark, type MarkPlace, markCommits, nothingShown, type Shown } from "./commit-marks.ts";
import { type StatusWrite, statusContext, statusWrites } from "./commit-status-writes.ts";
import type { Destination } from "./destination.ts";
import { rendered, templateFailed } from "./rendered.ts";

/** Commit statuses. `statusWrites` chooses the status for each commit, and `markCommits` writes them. */
export const commitStatus: Destination<CommitStatusConfig> = {
  type: "commitStatus",
  async apply(attempt, io, signal): Promise<Outcome> {
    const { message, stream, config, instance } = attempt;
    const statusName = placeName(config, message);
    if (statusName === "") return templateFailed("commitStatus.context", "produces an empty name");
    const templateData = templateContext(message, stream);
    const targetUrl = rendered("commitStatus.targetUrl", () =>
      renderUrl(config, { source: config.targetUrl, context: templateData }),
    );
    if (typeof targetUrl !== "string") return targetUrl;
    const writes: StatusWrite[] = [];
    for (const write of statusWrites(message, config)) {
      const description = rendered("commitStatus.description", () => describe(write, { config, stream }));
      if (typeof description !== "string") return description;
      writes.push({ ...write, description });
    }
    const mark = statusMark({ context: statusContext({ name: instance.name, place: statusName }), targetUrl });
    return await markCommits(mark, { attempt, io, writes }, signal);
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

/** `targetUrl`: "" for none. */
function statusMark({ context, targetUrl }: { context: string; targetUrl: string }): CommitMark {
  return {
    slotOf: () => `status ${context}`,
    writesOnce: true,
    textOf: (write) => textOf({ ...write, targetUrl }),
    ask: (place, { sha }) => fetchShown(place, { sha, context }),
    async write({ octokit, repository, signal, headers }, { sha, state, description }) {
      await octokit.rest.repos.createCommitStatus({
        owner: repository.owner,
        repo: repository.name,
        sha,
        state,
        description,
        context,
        ...(targetUrl !== "" && { target_url: targetUrl }),
        ...(headers && { headers }),
        request: { signal },
      });
      return 0;
    },
  };
}

/** Reads the combined status, which has only the newest status of each context. One context may hold a thousand. */
async function fetchShown(
  { octokit, repository, signal }: MarkPlace,
  { sha, context }: { sha: string; context: string },
): Promise<Shown> {
  for (let page = 1; page <= limits.statusPagesMax; page += 1) {
    const { data } = await octokit.rest.repos.getCombinedStatusForRef({
      owner: repository.owner,
      repo: repository.name,
      ref: sha,
      per_page: 100,
      page,
      request: { signal },
    });
    const statuses = wholeList(data.statuses);
    const ours = statuses.find((it) => it.context.toLowerCase() === context.toLowerCase());
    if (ours !== undefined) return { id: 0, text: textOf({ ...ours, targetUrl: ours.target_url }) };
    if (statuses.length < 100) break;
  }
  return nothingShown;
}

interface StatusText {
  readonly state: string;
  readonly description: string | null;
  readonly targetUrl: string | null;
}

/** The text by which statuses are compared. Its last line is the link. */
function textOf({ state, description, targetUrl }: StatusText): string {
  return `${state} ${description ?? ""}\n${targetUrl ?? ""}`;
}
