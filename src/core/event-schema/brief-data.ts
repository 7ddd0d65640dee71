import { z } from "zod";

/** `brief` in a template. */
export const briefSchema = z
  .strictObject({
    headline: z
      .string()
      .describe(
        "The verdict: `✅ shop 2.4.0 → 2.4.1 is deployed to prod`. For an event that is not about a rollout, the summary. At most 255 characters",
      ),
    cause: z.string().describe('Why it fails, waits or was uninstalled; else ""'),
    names: z.string().describe('The apps of an app event, if the headline has no room for all; else ""'),
    links: z
      .array(
        z.strictObject({
          title: z.string().describe("The title of the pull request or commit"),
          url: z.string().describe("Its page; never empty, and safe in a link of Markdown"),
          byline: z.string().describe('`by ada`, or `by renovate, merged by ada`; "" if the author is not known'),
        }),
      )
      .describe(
        "The first 3 pull requests and a link to the others, or else the commit; then rollout.workloadUrl, and boardUrl for a failure or a warning. A failure without any of these links to the GitRepo's current commit. Without those whose page is not known",
      ),
    text: z
      .string()
      .describe("The headline, the cause, the names, and the titles with their authors in one line, for a phone's notification"),
    apps: z
      .array(
        z.strictObject({
          name: z.string().describe("The app's name, as on the board"),
          before: z.string().describe('The version that the rollout replaces; "" if it is unknown or unchanged'),
          after: z
            .string()
            .describe('The version with this commit: `2.4.1`, `redis 7.4`, `chart 1.2.0`, `1.4 (set in values)`; "" if unknown'),
        }),
      )
      .describe(
        "The first 3 apps that fail, or else that the rollout changes. Outside a webhook with format: template, only the GitRepo",
      ),
    stage: z
      .string()
      .describe('The stage for people: `prod`, `dev and prod`, or `prod (eu)` on a target that divides it; "" if there is none'),
  })
  .describe(
    "The message as people read it, in plain and untrusted text. Its headline, cause, names and links together have at most 1,725 characters, also when they are escaped",
  );
export type Brief = z.infer<typeof briefSchema>;
