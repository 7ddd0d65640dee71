// Digests and revisions are stored as text with colons. Only this file handles that format; other files use the fields.

/** What the clusters of a target read of a bundle (`BundleFacts.digest`). */
export interface BundleDigest {
  /** A hash of the files; "" if they are not known. */
  readonly files: string;
  /** A hash of the options. While the digest is not known, a `BundleRevision` repeats its `revision` here. */
  readonly options: string;
}

/** A bundle's content at one revision of its Bundle. */
export interface BundleRevision extends BundleDigest {
  readonly revision: string;
}

export function serializeDigest({ files, options }: BundleDigest): string {
  return `${files}:${options}`;
}

export function parseDigest(text: string): BundleDigest {
  const [files = "", options = ""] = text.split(":");
  return { files, options };
}

export function serializeBundleRevision(value: BundleRevision): string {
  return `${value.revision}:${serializeDigest(value)}`;
}

export function parseBundleRevision(text: string): BundleRevision {
  const [revision = "", files = "", options = ""] = text.split(":");
  return { revision, files, options };
}
