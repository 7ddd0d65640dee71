import { z } from "zod";
import { text } from "../../fields/shared-schemas.ts";
import { templateComplaints } from "../../fields/template-complaints.ts";
import { streamShape } from "../../template/shape.ts";
import { hostEvents } from "../event-types.ts";
import type { CommitPlace, HostKind } from "../kind.ts";
import { renderName } from "../render-name.ts";
import { deployment } from "./deployment.ts";

export interface EnvironmentConfig {
  readonly type: "environment";
  /** A template over `StreamData`; "" for the default. */
  readonly environment: string;
}

const schema = z
  .strictObject({
    environment: text({
      max: 255,
      pattern: "^([-A-Za-z0-9_./ ]|\\{\\{[^{}]*\\}\\})+$",
      code: "InvalidName",
      allowed: 'a valid environment name or template. Use letters, digits, spaces, "-", "_", "." and "/"',
      complain: (value) => templateComplaints(value, { contentType: "text/plain", shape: streamShape })[0] ?? null,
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
  schema,
  config: ({ environment = "" }) => ({ type: "environment", environment }),
  onByDefault: hostEvents,
  traits: { ...deployment.traits, showsEnvironment: false },
  naming: { noun: "environment", nameOf, written: (name) => ({ environment: name }) },
};

/** The environment's name. The default has no "/", because GitLab links no merge requests to such an environment. */
function nameOf(config: EnvironmentConfig, place: CommitPlace): string {
  if (config.environment !== "") return renderName(config, config.environment, place);
  return [place.gitRepo.namespace, place.gitRepo.name, place.target].filter((it) => it !== "").join(".");
}
