// Digests and stamps are stored as text with colons. Only this file knows that format; other files work with the fields.

/** What the clusters of a target read of a bundle (`BundleFacts.digest`). */
export interface Digest {
  /** A hash of the files; "" if they are not known. */
  readonly files: string;
  /** A hash of the options. While the digest is not known, a stamp has the Bundle's revision here. */
  readonly options: string;
}

/** A bundle's content at one revision of its Bundle. */
export interface Stamp extends Digest {
  readonly revision: string;
}

export function writeDigest({ files, options }: Digest): string {
  return `${files}:${options}`;
}

export function readDigest(text: string): Digest {
  const [files = "", options = ""] = text.split(":");
  return { files, options };
}

export function writeStamp(stamp: Stamp): string {
  return `${stamp.revision}:${writeDigest(stamp)}`;
}

export function readStamp(text: string): Stamp {
  const [revision = "", files = "", options = ""] = text.split(":");
  return { revision, files, options };
}
