import { z } from "zod";

const listedApp = z.strictObject({
  name: z.string().describe("App name, as shown in brief and on the board"),
  namespace: z.string().describe('Namespace set in the app\'s fleet.yaml or GitRepo, or ""'),
  bundle: z.string().describe('Bundle name; "" if the event applies to the entire GitRepo'),
});

const ownStages = z.array(z.string()).describe("Stages of this app, if they differ between apps").optional();

/** The severities of an app failure, as in the event field `harm`. See `Severity` in core/app/health.ts. */
export const failureSeverities = ["edited", "down", "blocked"] as const;

export const harmSchema = z
  .enum(["", ...failureSeverities])
  .describe(
    'Severity of the failure that an app event reports or resolves: drift from git (edited), any other app failure (down), or a commit that Fleet cannot apply (blocked). For other events, "" (omitted in format: event)',
  );

/** The fields of an event about apps. */
export const appDataSchema = z.strictObject({
  app: listedApp
    .extend({
      labels: z
        .record(z.string(), z.string())
        .describe("Up to 20 Bundle labels, from fleet.yaml and the GitRepo. Accessed like gitRepo.labels"),
    })
    .describe("The first app in an app event. For other events, its fields are empty (omitted in format: event)"),
  apps: z.array(listedApp.extend({ stages: ownStages })).describe("First 200 apps in an app event, sorted by bundle"),
  appCount: z.number().int().describe("Number of apps in an app event"),
  alertKey: z
    .string()
    .describe(
      'Key shared by an AppFailed event and the message that resolves it: `fleet-default/shop/prod/shop-cart`. In templates, also set for cluster events; otherwise ""',
    ),
});

export type AppData = z.infer<typeof appDataSchema>;
