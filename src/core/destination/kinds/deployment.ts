import { z } from "zod";
import { limits } from "../../limits.ts";
import { createTextSchema } from "../../fields/shared-schemas.ts";
import { validateTemplate } from "../../fields/validate-template.ts";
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
    environment: createTextSchema({
      max: limits.environmentMax,
      code: "MissingField",
      allowed: "a valid environment name or template",
      validate: (value) => validateTemplate(value, { contentType: "text/plain" })[0] ?? null,
    })
      .optional()
      .describe(
        "Environment name. Can be a template. Default: `fleet/<namespace>/<gitrepo>`, followed by target.name in parentheses. Deployments with the same name share one GitHub environment.",
      ),
    environmentUrl: environmentUrlSchema
      .optional()
      .describe("HTTP(S) URL of the View deployment link. Can be a template; inserted values are percent-encoded."),
    logUrl: statusUrlSchema.optional().describe("HTTP(S) URL of the deployment log. The part after the host can be a template."),
    production: z
      .boolean()
      .optional()
      .describe("Whether this is a production environment. Default: true only for the environment named production."),
    transient: z.boolean().optional().describe("Whether the environment is temporary, such as a preview. Default: false."),
  })
  .describe("Creates a GitHub deployment for each rollout and updates its status. Does not auto-merge or wait for checks.");

export const deployment: HostKind<typeof schema, DeploymentConfig> = {
  type: "deployment",
  schema,
  config: ({ environment = "", environmentUrl = "", logUrl = "", production = null, transient = false }) => {
    return { type: "deployment", environment, environmentUrl, logUrl, production, transient };
  },
  onByDefault: markEvents,
  traits: { ...noTraits, marksCommits: true, showsEnvironment: true, followsText: "loosely", skipsUnchanged: true },
  naming: null,
};
