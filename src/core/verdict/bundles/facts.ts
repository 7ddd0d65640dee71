import type { AppName } from "../../fleet/record.ts";
import type { BundleVersions, Version } from "../../fleet/version.ts";
import type { BundlePart } from "../stage.ts";

/** What is stored about a bundle, to compare it with the same bundle at a later commit. */
export interface BundleFacts {
  readonly name: string;
  /** See `BundleApps.byName`. It is stored so that the app keeps its name when its Bundle is gone. */
  readonly app?: AppName | undefined;
  /** Differs after any change of the Bundle's spec, and if the Bundle is recreated. */
  readonly revision: string;
  /** `FILES:OPTIONS`: hashes of the files and options that the target's clusters read. Absent while these are not known. */
  readonly digest?: string | undefined;
  /** If the target's clusters have different chart versions, the first few are joined by commas. */
  readonly chartVersion?: string | undefined;
  /** The bundle's charts and images on the target. Absent if none is certain. */
  readonly versions?: readonly Version[] | undefined;
  /** Set if the target's clusters differ in their versions. */
  readonly byVariant?: BundleVersions | undefined;
  /** Set if the bundle's workloads were read. These images take precedence over the images in `versions` (running-images.ts). */
  readonly running?: readonly RunningImages[] | undefined;
  /** The stages that its clusters give the bundle. Absent if they give none. */
  readonly stages?: readonly string[] | undefined;
  /** Set if the clusters read different content. */
  readonly parts?: readonly PartFacts[] | undefined;
  /** See `BundleRecord.ownFiles`. Set only if there are Bundles in subfolders of this one. */
  readonly ownFiles?: string | undefined;
  readonly sourceLabels?: Readonly<Record<string, string>> | undefined;
  readonly keepsResources?: true | undefined;
}

/** The facts in which the parts of a bundle can differ. */
export interface PartFacts extends BundlePart, Pick<BundleFacts, "digest" | "chartVersion" | "versions" | "running"> {}

/** The images of a bundle's workloads on the clusters that share a deployment id. */
export interface RunningImages {
  /** The first of these clusters by name. Two commits are compared by this cluster, because each change gives new ids. */
  readonly cluster: string;
  readonly variant: string;
  /** A hash of the deployment id. */
  readonly id: string;
  readonly images: readonly Version[];
}
