import { z } from "zod";

const sides = (what: string) => ({
  before: z.string().describe(`${what} when the stage last ran well; "" if there was none`),
  after: z.string().describe(`${what} with this commit; "" if there is none, or Fleet does not show it yet`),
});

const bundle = z.strictObject({
  name: z.string().describe("The Bundle's name"),
  chartVersion: z
    .strictObject(sides("The version"))
    .describe("From the Bundle's Chart.yaml, or else helm.version as it is written; several if the clusters differ"),
  images: z
    .array(
      z.strictObject({
        name: z.string().describe('The image without its tag; "" if it is not known'),
        ...sides("Its tag"),
        isSetInValues: z
          .boolean()
          .optional()
          .describe("Set if a diff has set the tag in Helm values. The chart may not read that key"),
      }),
    )
    .describe("The first 3 images that have another tag or digest, or are new"),
  sources: z
    .array(z.strictObject({ name: z.string().describe("NAME in source.signalman.dev/NAME"), ...sides("The label's value") }))
    .describe("The bundle's source labels; at most 3, the changed ones first"),
  keepsResources: z.boolean().describe("True for a removed bundle whose resources stay on the clusters (keepResources)"),
});

const bundles = (which: string) => z.array(bundle).describe(`The first 10 bundles that ${which}, sorted by name`);
const count = (list: string) => z.number().int().describe(`The number of all ${list} bundles`);

/** `rollout.changes` of the documented event. */
export const changesSchema = z
  .strictObject({
    added: bundles("are new on the stage"),
    changed: bundles("have other content or options on a cluster of the stage"),
    removed: bundles("the stage no longer has"),
    addedCount: count("added"),
    changedCount: count("changed"),
    removedCount: count("removed"),
  })
  .nullable()
  .describe(
    "What the rollout does to the stage's bundles, compared with the last time that it ran well; null if that is not known",
  );
