import { z } from "zod";

const listedApp = z.strictObject({
  name: z.string().describe("The app's name, as in brief and on the board"),
  namespace: z.string().describe('The namespace that its fleet.yaml or GitRepo names; "" if none does'),
  bundle: z.string().describe('The name of its Bundle; "" if the message is about the whole GitRepo'),
});

const ownStages = z.array(z.string()).describe("Its stages, if the apps differ in them").optional();

/** How bad an app's failure is. See `Harm` in core/app/health.ts. */
export const harms = ["edited", "down", "blocked"] as const;

export const harmSchema = z
  .enum(["", ...harms])
  .describe(
    'How bad the failure is that an app event tells or ends: the app only differs from git (edited), any other failure of an app (down), or Fleet cannot apply the commit (blocked). It is "" for other events, and format: event then leaves it out',
  );

/** The fields of an event about apps. */
export const appDataSchema = z.strictObject({
  app: listedApp
    .extend({
      labels: z
        .record(z.string(), z.string())
        .describe("Up to 20 labels of its Bundle, from fleet.yaml and the GitRepo, read in the same way as gitRepo.labels"),
    })
    .describe(
      "The app of an app event; among several, the first. For other events its fields are empty, and format: event leaves it out",
    ),
  apps: z.array(listedApp.extend({ stages: ownStages })).describe("The first 200 apps of an app event, sorted by bundle"),
  appCount: z.number().int().describe("How many apps an app event is about"),
  alertKey: z
    .string()
    .describe(
      'The same in an AppFailed and in the message that ends it: `fleet-default/shop/prod/shop-cart`. Templates also have it for cluster events; "" for others',
    ),
});

export type AppData = z.infer<typeof appDataSchema>;
