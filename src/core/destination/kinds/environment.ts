import { z } from "zod";
import { createTextSchema } from "../../fields/shared-schemas.ts";
import { validateTemplate } from "../../fields/validate-template.ts";
import { streamShape } from "../../template/shape.ts";
import { hostEvents } from "../event-types.ts";
import type { MarkScope, HostKind } from "../kind.ts";
import { renderMarkName } from "../render-name.ts";
import { deployment } from "./deployment.ts";

export interface EnvironmentConfig {
  readonly type: "environment";
  /** A template over `StreamData`; "" for the default. */
  readonly environment: string;
}

const schema = z
  .strictObject({
    environment: createTextSchema({
      max: 255,
      pattern: "^([-A-Za-z0-9_./ ]|\\{\\{[^{}]*\\}\\})+$",
      code: "InvalidName",
      allowed: 'a valid environment name or template. Use letters, digits, spaces, "-", "_", "." and "/"',
      validate: (value) => validateTemplate(value, { contentType: "text/plain", shape: streamShape })[0] ?? null,
    })
      .optional()
      .describe(
        "Environment name. Can be a template that uses only gitRepo.namespace, gitRepo.name and target.name. Default: `<namespace>.<gitrepo>`, followed by a dot and target.name. SIGNALMAN_NAME, if set, is added as a prefix.",
      ),
  })
  .describe("Creates a deployment for each rollout, with one environment per GitRepo and stage. Does not affect pipelines.");

/**
 * Deployments that cannot hold Signalman's own data, as on GitLab. Only the environment shows which stream made a deployment, so
 * two streams cannot share an environment.
 */
export const environment: HostKind<typeof schema, EnvironmentConfig> = {
  type: "environment",
  schema,
  config: ({ environment = "" }) => ({ type: "environment", environment }),
  onByDefault: hostEvents,
  traits: { ...deployment.traits, showsEnvironment: false },
  naming: { noun: "environment", getName: formatEnvironmentName, toSpec: (name) => ({ environment: name }) },
};

/** The environment's name. The default has no "/", because GitLab links no merge requests to such an environment. */
function formatEnvironmentName(config: EnvironmentConfig, scope: MarkScope): string {
  if (config.environment !== "") return renderMarkName(config, config.environment, scope);
  return [scope.gitRepo.namespace, scope.gitRepo.name, scope.target].filter((it) => it !== "").join(".");
}
