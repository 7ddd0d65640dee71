import { hash } from "node:crypto";
import { type RawObject, listOf, nameOf, objectOf, urlOf } from "./raw-value.ts";

export const versionKinds = ["pin", "chart", "image"] as const;

/** Something by which a team names what runs. Its texts are untrusted, have one line, and are bounded. */
export interface Version {
  /** pin: the tag in a GitRepo's `spec.revision`. A pinned SHA is no version. */
  readonly kind: (typeof versionKinds)[number];
  /** The chart's name, or the image without its tag: `ghcr.io/acme/shop`. It is "" for a pin, and where no name is known. */
  readonly name: string;
  /** `1.2.0`. An image's digest shows its beginning: `sha256:4f2a91c07be3`, or `1.2.0@sha256:4f2a91c07be3`. */
  readonly version: string;
  /** Set for a tag that a diff has set in Helm values. The chart may not read that key. */
  readonly isSetInValues?: true | undefined;
  /** Only in a history, among several images: set if the last change of an image has given it this tag. */
  readonly isMoved?: true | undefined;
}

/** A Bundle's versions for each way in which its targets read it, by `variantOf`. */
export type BundleVersions = Readonly<Record<string, readonly Version[]>>;

/** The only image of a Bundle's chart whose tag Helm values can set. */
export interface TaggedImage {
  readonly name: string;
  /** Set if the name is from the chart's own values, which others may override. */
  readonly isDefault?: true;
}

/** For one bundle, and for one target. */
export const versionsMax = 12;

const imageNameMax = 120;
const digestDigits = 12;

/**
 * Names the options that choose what of a Bundle is deployed: the chart, the folder for kustomize, and the overlays. It is "" if
 * none is set. A recording has the name in place of the options.
 */
export function variantOf({ helm, kustomize, yaml, variant }: RawObject): string {
  if (variant !== undefined) return nameOf(variant);
  const { repo, chart, version } = objectOf(helm);
  const parts = [repo, chart, version, objectOf(kustomize)["dir"], ...listOf(objectOf(yaml)["overlays"])];
  if (parts.every((it) => !it)) return "";
  // A recording must not have a hash of the password in an address.
  return hash("sha256", parts.map(urlOf).join("\n"), "base64url").slice(0, 8);
}

/** A recording can give a variant any name, such as "constructor". */
export function ofVariant<Value>(byVariant: Readonly<Record<string, Value>> | undefined, variant: string): Value | undefined {
  return byVariant !== undefined && Object.hasOwn(byVariant, variant) ? byVariant[variant] : undefined;
}

/** True for what a registry takes as a tag, and Helm as a chart's version. A template or a range is none. */
export function isTag(text: string): boolean {
  return /^\w[\w.+-]{0,127}$/.test(text);
}

export interface ImageParts {
  readonly name: string;
  readonly tag: string;
  readonly digest: string;
}

/** Splits `registry:5000/shop:1.2@sha256:…`. A part that is not written is "". */
export function imageParts(reference: string): ImageParts {
  const [named = "", digest = ""] = reference.split("@", 2);
  const colon = named.lastIndexOf(":");
  const hasTag = colon > named.lastIndexOf("/");
  return { name: hasTag ? named.slice(0, colon) : named, tag: hasTag ? named.slice(colon + 1) : "", digest };
}

/** null if the image has neither a tag nor a digest, or a part that no registry takes. */
export function imageVersion({ name, tag, digest }: ImageParts): Version | null {
  const isName = name.length <= imageNameMax && /^(?:[\w.-]+(?::\d{1,5})?\/)?[\w./-]*$/.test(name);
  if (!isName || (tag !== "" && !isTag(tag)) || !/^(?:sha\d{3}:[0-9a-f]{12,128})?$/.test(digest)) return null;
  const version = [tag, digest.slice(0, "sha256:".length + digestDigits)].filter((it) => it !== "").join("@");
  // V8 keeps a whole manifest in memory for as long as a slice of it lives, so the texts are copied.
  return version === "" ? null : (JSON.parse(JSON.stringify({ kind: "image", name, version })) as Version);
}

export function isSameVersion(one: Version, other: Version): boolean {
  return one.kind === other.kind && one.name === other.name && one.version === other.version;
}

/** The first few, each once: the pin, then charts, then images. */
export function listedVersions(versions: readonly Version[]): readonly Version[] {
  const distinct = new Map(versions.map((it) => [`${it.kind} ${it.name} ${it.version}`, it]));
  return versionKinds.flatMap((kind) => [...distinct.values()].filter((it) => it.kind === kind)).slice(0, versionsMax);
}
