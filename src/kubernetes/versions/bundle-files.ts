import { hash } from "node:crypto";
import { posix } from "node:path";
import { gunzipSync } from "node:zlib";
import { parseDocument } from "yaml";
import { type RawObject, toObject } from "../../core/fleet/raw-value.ts";

/**
 * The limits on how much of one Bundle is unpacked, and parsed as YAML. Parsing takes about a millisecond for 2 kB, and blocks
 * the process.
 */
const unpackedBytesMax = 4_194_304;
const parsedLengthMax = 200_000;

/**
 * A Bundle can name one file thousands of times, and each patch visits every container. So all work is counted. A step is about a
 * microsecond: one container, one line of a template, or a few dozen characters.
 */
const stepsMax = 500_000;

const alias = /(?<![^\s,[{:])\*\S/g;

/** The files in `spec.resources` of a Bundle. Reading throws if a file is missing or broken, or the Bundle is too large. */
export class BundleFiles {
  readonly #resources: ReadonlyMap<string, RawObject>;
  readonly #texts = new Map<string, string>();
  readonly #parsed = new Map<string, unknown>();
  #bytesLeft = unpackedBytesMax;
  #lengthLeft = parsedLengthMax;
  #stepsLeft = stepsMax;

  constructor(resources: readonly unknown[]) {
    const named = resources.map(toObject).flatMap((it) => (typeof it["name"] === "string" ? [[it["name"], it] as const] : []));
    this.#resources = new Map(named);
  }

  /** Counts work against `stepsMax`, and throws if that is exceeded. */
  spend(steps: number): void {
    if ((this.#stepsLeft -= steps) < 0) throw new Error("the Bundle takes too long to read");
  }

  get names(): readonly string[] {
    return [...this.#resources.keys()];
  }

  has(name: string): boolean {
    return this.#resources.has(name);
  }

  readText(name: string): string {
    const text = this.#texts.get(name) ?? this.#decode(name);
    this.#texts.set(name, text);
    this.spend(1 + text.length / 200);
    return text;
  }

  /** A hash of the file as it is stored in the Bundle. Nothing is unpacked. */
  getHash(name: string): string {
    const { content } = this.#resources.get(name) ?? {};
    return hash("sha256", typeof content === "string" ? content : "", "base64url");
  }

  /** Parses one document of YAML or JSON. */
  parse(text: string): unknown {
    this.spend(text.length / 50);
    if (this.#parsed.has(text)) return this.#parsed.get(text);
    if ((this.#lengthLeft -= text.length) < 0) throw new Error("the Bundle has too much YAML");
    // The parser may walk the whole document for each alias.
    this.spend(((text.match(alias)?.length ?? 0) * text.length) / 20);
    const document = parseDocument(text, { merge: true, uniqueKeys: false, prettyErrors: false, logLevel: "error" });
    if (document.errors.length > 0) throw new Error("a file of the Bundle is no YAML");
    this.#parsed.set(text, document.toJS());
    return this.#parsed.get(text);
  }

  readObject(name: string): RawObject {
    return toObject(this.parse(this.readText(name)));
  }

  splitDocuments(text: string): readonly string[] {
    const documents = text.split(/^---(?=\s|$)/m);
    this.spend(documents.length);
    return documents;
  }

  #decode(name: string): string {
    const resource = this.#resources.get(name);
    if (resource === undefined) throw new Error("the Bundle lacks a file");
    const bytes = decodeResource(resource, this.#bytesLeft);
    this.#bytesLeft -= bytes.length;
    return bytes.toString();
  }
}

/** The bytes of an entry of `spec.resources`. Throws if it is broken, or unpacks to more than `bytesMax`. */
export function decodeResource({ content = "", encoding = "" }: RawObject, bytesMax: number): Buffer {
  if (typeof content !== "string") throw new Error("a file of the Bundle has no text");
  if (encoding === "") return Buffer.from(content);
  const packed = Buffer.from(content, "base64");
  return encoding === "base64" ? packed : gunzipSync(packed, { maxOutputLength: bytesMax });
}

/** Joins the parts to a normalized path, in the form of a Bundle's file names. Parts that are not strings are ignored. */
export function joinPath(...parts: readonly unknown[]): string {
  return posix.join(".", ...parts.map((it) => (typeof it === "string" ? it : "")), ".");
}
