import { z } from "zod";
import { limits } from "../../limits.ts";
import { text } from "../schema-parts.ts";
import { templateComplaints } from "../template-complaints.ts";
import { environmentUrlSchema, statusUrlSchema } from "../webhook-url-schema.ts";
import { gitHubEvents } from "../event-types.ts";
import type { GitHubType } from "./git-hub-type.ts";

export interface DeploymentConfig {
  readonly type: "deployment";
  /** A template; "" for the default. */
  readonly environment: string;
  /** Templates for the URLs of the environment and of its log; "" for no link. */
  readonly environmentUrl: string;
  readonly logUrl: string;
  /** null: as GitHub decides. */
  readonly production: boolean | null;
  readonly transient: boolean;
}

const schema = z
  .strictObject({
    environment: text({
      max: limits.environmentMax,
      code: "MissingField",
      allowed: "the name of an environment, or a template of it",
      complain: (value) => templateComplaints(value, { contentType: "text/plain" })[0] ?? null,
    })
      .optional()
      .describe(
        "The environment: a name or a template. Default: fleet/<namespace>/<gitrepo>, and the target in brackets. Environments of one name are one on GitHub.",
      ),
    environmentUrl: environmentUrlSchema
      .optional()
      .describe(
        "Where the environment is (View deployment): http or https, a template; what it inserts is percent-encoded. Default: nowhere.",
      ),
    logUrl: statusUrlSchema
      .optional()
      .describe("Where the deployment's log is: http or https, behind the host a template. Default: nowhere."),
    production: z
      .boolean()
      .optional()
      .describe("Whether people use this environment. Default: GitHub takes the one named production for it."),
    transient: z.boolean().optional().describe("Whether the environment will be gone one day, as previews are. Default false."),
  })
  .describe("A deployment for each rollout, with its statuses along the way. Nothing is merged, no check is waited for.");

export const deployment: GitHubType<typeof schema, DeploymentConfig> = {
  schema,
  config: ({ environment = "", environmentUrl = "", logUrl = "", production = null, transient = false }) => {
    return { type: "deployment", environment, environmentUrl, logUrl, production, transient };
  },
  onByDefault: gitHubEvents,
  traits: {
    marksCommits: true,
    showsEnvironment: true,
    announcesCommits: false,
    followsText: "loosely",
    repeatsMessage: false,
    keepsRow: false,
    namesPullRequests: false,
  },
  place: null,
};
