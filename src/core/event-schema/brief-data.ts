import { z } from "zod";

/** `brief` in a template. */
export const briefSchema = z
  .strictObject({
    headline: z
      .string()
      .describe(
        "The outcome, in at most 255 characters: `✅ shop 2.4.0 → 2.4.1 is deployed to prod`. For events without a rollout, the summary",
      ),
    cause: z.string().describe('Reason for the failure, wait or uninstall, or ""'),
    names: z.string().describe('Apps in an app event, if they do not fit in the headline; otherwise ""'),
    links: z
      .array(
        z.strictObject({
          title: z.string().describe("Title of the pull request or commit"),
          url: z.string().describe("Link URL; never empty, and safe in a Markdown link"),
          byline: z.string().describe('`by ada`, or `by renovate, merged by ada`; "" if the author is unknown'),
        }),
      )
      .describe(
        "Links to the first 3 pull requests, plus one link to the rest, or to the commit if there are none. These are followed by rollout.workloadUrl and, for failures and warnings, boardUrl. Unknown URLs are omitted. A failure with no other link points to the GitRepo's current commit",
      ),
    text: z.string().describe("Headline, cause, names, titles and authors on one line, for push notifications"),
    apps: z
      .array(
        z.strictObject({
          name: z.string().describe("App name, as shown on the board"),
          before: z.string().describe('Previous version; "" if unknown or unchanged'),
          after: z.string().describe('New version: `2.4.1`, `redis 7.4`, `chart 1.2.0`, `1.4 (set in values)`; "" if unknown'),
        }),
      )
      .describe(
        "First 3 failing apps or, if none fail, changed apps. Lists only the GitRepo, except in webhooks with format: template",
      ),
    stage: z
      .string()
      .describe(
        'Display name of the stage: `prod`, `dev and prod`, or `prod (eu)` for a target that covers part of a stage; "" if none',
      ),
  })
  .describe(
    "Human-readable message, as untrusted plain text. The headline, cause, names and links total at most 1,725 characters, even after escaping",
  );
export type Brief = z.infer<typeof briefSchema>;
