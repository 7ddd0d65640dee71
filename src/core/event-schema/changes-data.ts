import { z } from "zod";

const beforeAndAfter = (what: string) => ({
  before: z.string().describe(`${what} when the stage was last healthy, or ""`),
  after: z.string().describe(`${what} at this commit; "" if none or not yet available`),
});

const bundle = z.strictObject({
  name: z.string().describe("Bundle name"),
  chartVersion: z
    .strictObject(beforeAndAfter("Chart version"))
    .describe("Version from the Bundle's Chart.yaml, otherwise helm.version. Lists several if they differ between clusters"),
  images: z
    .array(
      z.strictObject({
        name: z.string().describe('Image name without the tag; "" if unknown'),
        ...beforeAndAfter("Tag"),
        isSetInValues: z
          .boolean()
          .optional()
          .describe("True if the commit diff sets the tag in Helm values. The chart might not use that value"),
      }),
    )
    .describe("First 3 images that are new or have a different tag or digest"),
  sources: z
    .array(z.strictObject({ name: z.string().describe("NAME in source.signalman.dev/NAME"), ...beforeAndAfter("Label value") }))
    .describe("Up to 3 source labels of the bundle, changed labels first"),
  keepsResources: z.boolean().describe("True if a removed bundle's resources remain on the clusters (keepResources)"),
});

const bundleList = (which: string) => z.array(bundle).describe(`First 10 bundles ${which}, sorted by name`);
const bundleCount = (list: string) => z.number().int().describe(`Total number of ${list} bundles`);

/** `rollout.changes` of the documented event. */
export const changesSchema = z
  .strictObject({
    added: bundleList("added to the stage"),
    changed: bundleList("whose content or options changed in the stage"),
    removed: bundleList("removed from the stage"),
    addedCount: bundleCount("added"),
    changedCount: bundleCount("changed"),
    removedCount: bundleCount("removed"),
  })
  .nullable()
  .describe("Bundle changes since the stage was last healthy; null if unknown");
