import { hash } from "node:crypto";
import { type RawObject, toArray, toName, toObject, toSafeUrl } from "./raw-value.ts";

export const versionKinds = ["pin", "chart", "image"] as const;

/** A git tag, chart version or image tag by which a team names what runs. Its texts are untrusted, one line, and bounded. */
export interface Version {
  /** pin: the tag in a GitRepo's `spec.revision`. A pinned SHA is not a version. */
  readonly kind: (typeof versionKinds)[number];
  /** The chart's name, or the image without its tag: `ghcr.io/acme/shop`. It is "" for a pin, and where no name is known. */
  readonly name: string;
  /** `1.2.0`. An image's digest is shortened: `sha256:4f2a91c07be3`, or `1.2.0@sha256:4f2a91c07be3`. */
  readonly version: string;
  /** Set for a tag that a diff has set in Helm values. The chart may not read that key. */
  readonly isSetInValues?: true | undefined;
  /** Set if the last rollout that replaced any image gave this image its tag. Used only in a history with several images. */
  readonly isMoved?: true | undefined;
}

/** A Bundle's versions for each variant (`computeVariant`). */
export type BundleVersions = Readonly<Record<string, readonly Version[]>>;

/** The only image of a Bundle's chart whose tag Helm values can set. */
export interface TaggedImage {
  readonly name: string;
  /** Set if the name is from the chart's default values, which other values may override. */
  readonly isDefault?: true;
}

/** The number of versions that are listed for one bundle, and for one target. */
export const versionsMax = 12;

const imageNameMax = 120;
const digestDigits = 12;

/**
 * A short hash of the options that choose which files of a Bundle are deployed: the chart, the folder for kustomize, and the
 * overlays. It is "" if none is set. A recording has this hash in the field `variant`, instead of the options.
 */
export function computeVariant({ helm, kustomize, yaml, variant }: RawObject): string {
  if (variant !== undefined) return toName(variant);
  const { repo, chart, version } = toObject(helm);
  const parts = [repo, chart, version, toObject(kustomize)["dir"], ...toArray(toObject(yaml)["overlays"])];
  if (parts.every((it) => !it)) return "";
  // A recording must not have a hash of the password in an address.
  return hash("sha256", parts.map(toSafeUrl).join("\n"), "base64url").slice(0, 8);
}

/** Looks up a variant among the object's own keys only, because a recording can give a variant any name, even "constructor". */
export function getByVariant<Value>(byVariant: Readonly<Record<string, Value>> | undefined, variant: string): Value | undefined {
  return byVariant !== undefined && Object.hasOwn(byVariant, variant) ? byVariant[variant] : undefined;
}

/** True for a text that can be an image's tag or a chart's version. False for a template or a range. */
export function isValidTag(text: string): boolean {
  return /^\w[\w.+-]{0,127}$/.test(text);
}

export interface ImageParts {
  readonly name: string;
  readonly tag: string;
  readonly digest: string;
}

/** Splits `registry:5000/shop:1.2@sha256:…`. An absent part is "". */
export function parseImageReference(reference: string): ImageParts {
  const [named = "", digest = ""] = reference.split("@", 2);
  const colon = named.lastIndexOf(":");
  const hasTag = colon > named.lastIndexOf("/");
  return { name: hasTag ? named.slice(0, colon) : named, tag: hasTag ? named.slice(colon + 1) : "", digest };
}

/** The version of an image; null if it has neither a tag nor a digest, or if its name, tag or digest is invalid. */
export function toImageVersion({ name, tag, digest }: ImageParts): Version | null {
  const isName = name.length <= imageNameMax && /^(?:[\w.-]+(?::\d{1,5})?\/)?[\w./-]*$/.test(name);
  if (!isName || (tag !== "" && !isValidTag(tag)) || !/^(?:sha\d{3}:[0-9a-f]{12,128})?$/.test(digest)) return null;
  const version = [tag, digest.slice(0, "sha256:".length + digestDigits)].filter((it) => it !== "").join("@");
  // V8 keeps a whole manifest in memory for as long as a slice of it lives, so the texts are copied.
  return version === "" ? null : (JSON.parse(JSON.stringify({ kind: "image", name, version })) as Version);
}

export function isSameVersion(one: Version, other: Version): boolean {
  return one.kind === other.kind && one.name === other.name && one.version === other.version;
}

/** Removes duplicates and keeps at most `versionsMax` versions: the pin first, then charts, then images. */
export function normalizeVersions(versions: readonly Version[]): readonly Version[] {
  const distinct = new Map(versions.map((it) => [`${it.kind} ${it.name} ${it.version}`, it]));
  return versionKinds.flatMap((kind) => [...distinct.values()].filter((it) => it.kind === kind)).slice(0, versionsMax);
}
