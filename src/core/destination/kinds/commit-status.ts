import { z } from "zod";
import { limits } from "../../limits.ts";
import { statusShape, streamShape } from "../../template/shape.ts";
import { parseDuration } from "../../fields/duration.ts";
import { createTextSchema } from "../../fields/shared-schemas.ts";
import { validateTemplate } from "../../fields/validate-template.ts";
import { statusUrlSchema } from "../../fields/url-schema.ts";
import { noTraits } from "../destination-traits.ts";
import { markEvents } from "../event-types.ts";
import { type MarkScope, type HostKind, formatGroupContext, formatDefaultContext } from "../kind.ts";
import { renderMarkName } from "../render-name.ts";
import { createDurationSchema } from "../../fields/duration-schema.ts";
import { statusScopeSchema } from "./status-scope.ts";

/** The longest template for `description`. Only 140 code points of its result are shown. */
const statusDescriptionSourceMax = 1_024;

export interface CommitStatusConfig {
  readonly type: "commitStatus";
  readonly pullRequestHeads: boolean;
  /** "apps": a commit gets the outcome of the apps that it changed. Absent: it gets the outcome of the whole GitRepo. */
  readonly scope?: "apps";
  /** What one status covers: one GitRepo, or all GitRepos of a namespace that follow the same branch of the repository. */
  readonly group: "gitRepo" | "repository";
  /** The name of the status, a template over `StreamData`; "" for `formatDefaultContext` or `formatGroupContext`. */
  readonly context: string;
  /** A template; "" for the texts of core/message/status/status-description.ts. */
  readonly description: string;
  /** The URL that the status links to, a template after the host; "" for the default link. */
  readonly targetUrl: string;
  /** Set if the status is a gate (core/gate). */
  readonly healthyForMs?: number;
  /** Set if the gate lets resources be unready for a while (core/gate/unready-periods.ts). */
  readonly unreadyGraceMs?: number;
}

const schema = z
  .strictObject({
    context: createTextSchema({
      max: limits.statusContextMax,
      // A rendered name is used as a template again (`toSpec` below), so it must not contain "{{". A backslash could produce one.
      pattern: "^[^\\\\]*[^\\\\\\s][^\\\\]*$",
      code: "MissingField",
      allowed: "a valid status name or template. Use a non-blank name without backslashes",
      validate: (value) => validateTemplate(value, { contentType: "text/plain", shape: streamShape })[0] ?? null,
    })
      .optional()
      .describe(
        "Name of the status. Can be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default: `fleet/<namespace>/<gitrepo>`, or `fleet/<namespace>@<branch>` for a group, followed by target.name in parentheses. SIGNALMAN_NAME, if set, is added as a prefix.",
      ),
    description: createTextSchema({
      max: statusDescriptionSourceMax,
      pattern: "\\S",
      code: "MissingField",
      allowed: "a valid description. Use non-blank text or a template",
      validate: (value) => validateTemplate(value, { contentType: "text/plain", shape: statusShape })[0] ?? null,
    })
      .optional()
      .describe(
        "Template for the status text, truncated to 140 characters. Can also use status.state and status.description (the default text). Replaced commits keep the default text.",
      ),
    group: z
      .enum(["gitRepo", "repository"])
      .optional()
      .describe(
        "repository combines the namespace's GitRepos that track the same repository and branch into one status, which succeeds when all are deployed. Default: gitRepo.",
      ),
    scope: statusScopeSchema,
    healthyFor: createDurationSchema({ minMs: 1_000, maxMs: 720 * 3_600_000 })
      .optional()
      .describe(
        "Soak time, such as 30m or 3d. Makes the status a gate, which succeeds once the commit has been healthy on every cluster for this long. A gate's default name is `gate/<namespace>/<gitrepo>`.",
      ),
    unreadyGrace: createDurationSchema({ minMs: 0, maxMs: 3_600_000 })
      .optional()
      .describe(
        "Grace period for a gate. Resources that are not ready for less than this (for example, during autoscaling) pause the soak time instead of restarting it. Does not apply to errors or crash loops. Default: 0s.",
      ),
    pullRequestHeads: z
      .boolean()
      .optional()
      .describe("Also sets the final status on the head commits of the pull requests included in the rollout. Default: true."),
    targetUrl: statusUrlSchema
      .optional()
      .describe(
        "HTTP(S) URL that the status links to. The part after the host can be a template; inserted values are percent-encoded. Default: the board if available, otherwise the pull request or commit.",
      ),
  })
  .describe("Sets a commit status on the deployed commit.");

export const commitStatus: HostKind<typeof schema, CommitStatusConfig> = {
  type: "commitStatus",
  schema,
  config: ({ context = "", description = "", group = "gitRepo", pullRequestHeads = true, targetUrl = "", ...spec }) => {
    const healthyForMs = parseDuration(spec.healthyFor ?? "");
    const unreadyGraceMs = parseDuration(spec.unreadyGrace ?? "") ?? 0;
    const gate = healthyForMs !== null && {
      healthyForMs,
      pullRequestHeads: false,
      ...(unreadyGraceMs > 0 && { unreadyGraceMs }),
    };
    const coversAllApps = spec.scope === "gitRepo" || group === "repository" || healthyForMs !== null;
    const scope = !coversAllApps && ({ scope: "apps" } as const);
    return { type: "commitStatus", context, description, group, pullRequestHeads, targetUrl, ...gate, ...scope };
  },
  onByDefault: markEvents,
  traits: { ...noTraits, marksCommits: true, announcesCommits: true, followsText: "closely", namesPullRequests: true },
  naming: { noun: "commit status", getName: renderContext, toSpec: (context) => ({ context }) },
};

/** True if the context would differ between the GitRepos of a group. */
export function dependsOnGitRepoName(context: string): boolean {
  const [one, other] = ["a", "b"].map((name) => {
    const gitRepo = { namespace: "n", name, branch: "", revision: "" };
    return renderContext(commitStatus.config({ context }), { gitRepo, target: "t" });
  });
  return one !== other;
}

/** Renders the name of the status; "" if the template fails, or if its result is empty or is a template itself. */
function renderContext(config: CommitStatusConfig, scope: MarkScope): string {
  if (config.context === "" && config.healthyForMs !== undefined) return formatDefaultContext(scope).replace("fleet/", "gate/");
  if (config.context === "") return config.group === "repository" ? formatGroupContext(scope) : formatDefaultContext(scope);
  // A group's context is checked for each member, but written for the group. A fixed name gives both the same context.
  const gitRepo = config.group === "repository" ? { ...scope.gitRepo, name: "group" } : scope.gitRepo;
  return renderMarkName(config, config.context, { gitRepo, target: scope.target });
}
