import { z } from "zod";
import { limits } from "../../limits.ts";
import { text } from "../../fields/shared-schemas.ts";
import { templateComplaints } from "../../fields/template-complaints.ts";
import { environmentUrlSchema, statusUrlSchema } from "../../fields/url-schema.ts";
import { noTraits } from "../destination-traits.ts";
import { markEvents } from "../event-types.ts";
import type { HostKind } from "../kind.ts";

export interface DeploymentConfig {
  readonly type: "deployment";
  /** A template; "" for the default. */
  readonly environment: string;
  /** Templates for the URLs of the environment and of its log; "" for no link. */
  readonly environmentUrl: string;
  readonly logUrl: string;
  /** null: GitHub's default applies. */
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
        "The environment's name; may be a template. Default: fleet/<namespace>/<gitrepo>, followed by target.name in brackets. Deployments with the same name share one environment on GitHub.",
      ),
    environmentUrl: environmentUrlSchema
      .optional()
      .describe(
        "The URL of the View deployment link: http or https. May be a template; inserted values are percent-encoded. Default: no link.",
      ),
    logUrl: statusUrlSchema
      .optional()
      .describe("The URL of the deployment's log: http or https. The part after the host may be a template. Default: no link."),
    production: z
      .boolean()
      .optional()
      .describe(
        "Whether this is a production environment. Default: GitHub assumes true only for the environment named production.",
      ),
    transient: z.boolean().optional().describe("Whether the environment is temporary, like a preview. Default false."),
  })
  .describe(
    "A GitHub deployment for each rollout, with statuses that follow its progress. It merges nothing and waits for no checks.",
  );

export const deployment: HostKind<typeof schema, DeploymentConfig> = {
  schema,
  config: ({ environment = "", environmentUrl = "", logUrl = "", production = null, transient = false }) => {
    return { type: "deployment", environment, environmentUrl, logUrl, production, transient };
  },
  onByDefault: markEvents,
  traits: { ...noTraits, marksCommits: true, showsEnvironment: true, followsText: "loosely", skipsUnchanged: true },
  naming: null,
};
