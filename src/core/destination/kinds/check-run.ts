import { z } from "zod";
import { statusUrlSchema } from "../../fields/url-schema.ts";
import { noTraits } from "../destination-traits.ts";
import { markEvents } from "../event-types.ts";
import { type HostKind, formatDefaultContext } from "../kind.ts";
import { statusScopeSchema } from "./status-scope.ts";

export interface CheckRunConfig {
  readonly type: "checkRun";
  /** The URL of the "Details" link, a template after the host; "" for GitHub's own page. */
  readonly detailsUrl: string;
  /** "apps": a commit gets the outcome of the apps that it changed. Absent: it gets the outcome of the whole GitRepo. */
  readonly scope?: "apps";
}

const schema = z
  .strictObject({
    scope: statusScopeSchema,
    detailsUrl: statusUrlSchema
      .optional()
      .describe(
        "HTTP(S) URL of the Details link. The part after the host can be a template. Default: the check's page on GitHub.",
      ),
  })
  .describe("Creates a check run on the deployed commit, listing clusters and errors. Requires a GitHub App.");

export const checkRun: HostKind<typeof schema, CheckRunConfig> = {
  type: "checkRun",
  schema,
  config: ({ detailsUrl = "", scope = "apps" }) => ({ type: "checkRun", detailsUrl, ...(scope === "apps" && { scope }) }),
  onByDefault: markEvents,
  traits: { ...noTraits, marksCommits: true, followsText: "closely", namesPullRequests: true },
  naming: { noun: "check run", getName: (_, scope) => `${formatDefaultContext(scope)} rollout`, toSpec: () => ({}) },
};
