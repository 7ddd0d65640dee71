import { z } from "zod";
import { createTextSchema } from "../../fields/shared-schemas.ts";
import { noTraits } from "../destination-traits.ts";
import { markEvents } from "../event-types.ts";
import type { HostKind } from "../kind.ts";

/** GitHub's OpenAPI: `event_type` has at most 100 characters. */
const dispatchEventTypeMax = 100;

export interface RepositoryDispatchConfig {
  readonly type: "repositoryDispatch";
  readonly eventType: string;
}

const schema = z
  .strictObject({
    eventType: createTextSchema({
      max: dispatchEventTypeMax,
      pattern: "^[A-Za-z0-9][-A-Za-z0-9_.]*$",
      code: "InvalidName",
      allowed: 'a valid name. Use letters, digits, "-", "_" and "."; a workflow lists it in `on.repository_dispatch.types`',
    })
      .optional()
      .describe("Event type to list in the workflow's `on.repository_dispatch.types`. Default: fleet."),
  })
  .describe("Triggers GitHub Actions workflows in the repository. `github.event.client_payload` contains the event.");

export const repositoryDispatch: HostKind<typeof schema, RepositoryDispatchConfig> = {
  type: "repositoryDispatch",
  schema,
  config: ({ eventType = "fleet" }) => ({ type: "repositoryDispatch", eventType }),
  onByDefault: markEvents.filter((it) => it !== "GitRepoDeploying"),
  traits: { ...noTraits, repeatsMessage: true, namesPullRequests: true },
  naming: null,
};
