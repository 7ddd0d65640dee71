/** Something by which a team names what runs. Its texts are untrusted, have one line, and are bounded. */
export interface Version {
  /** pin: the tag in a GitRepo's `spec.revision`. A pinned SHA is no version. */
  readonly kind: "pin" | "chart" | "image";
  /** The chart's name, or the image without its tag: `ghcr.io/acme/shop`. It is "" for a pin, and where no name is known. */
  readonly name: string;
  /** `1.2.0`. An image that has only a digest shows its beginning: `sha256:4f2a91c07be3`. */
  readonly version: string;
}
