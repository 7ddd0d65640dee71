import type { Described, Finding, ListedVersion, OwnVersion, Trouble } from "./agreement-data.ts";

// These functions read Signalman's texts as a person does.

export function hasWord(text: string, word: string): boolean {
  return new RegExp(`(?<![\\w/-])${word.replaceAll(/[.()]/g, "\\$&")}(?![\\w-])`).test(text);
}

/** True if the text has each of these clusters. More than three may be counted instead. */
export function hasClusters(text: string, clusters: readonly string[]): boolean {
  const [, count = "0"] = /\b(all|\d+) clusters/.exec(text) ?? [];
  return clusters.every((it) => hasWord(text, it)) || (clusters.length > 3 && ["all", String(clusters.length)].includes(count));
}

export interface Subject {
  readonly name: string;
  /** Absent if the text gives no version. */
  readonly version?: OwnVersion | undefined;
  readonly stage?: string | undefined;
}

const verbs = / (?:is|are|was|were|has|have|failed|deployed|cannot)\b/;

/** The apps that a sentence is about: `cart 1 → 2`, `wiki (chart 2.2.0)`, `tickets 5 in dev`. No app begins with a capital. */
export function subjectsOf(sentence: string): readonly Subject[] {
  const plain = sentence
    .replaceAll(/[Tt]he removal of |(?:This|Part of this) change to |^A change to | \(set in values\)/g, "")
    .replaceAll(/\(version (\S+)\)/g, "$1")
    .replace(/^(\S+) is back on (?!its )(\S+ )??([^\s:]+)(?= in | on |:|$)/, (_, name, of, number) =>
      of === undefined ? `${name} ${number} is back` : `${name} (${of}${number}) is back`,
    );
  const end = plain.search(verbs);
  if (end === -1 || !/^[a-z\d]/.test(plain)) return [];
  // Neither the clusters after a stage nor a second stage are further apps.
  const listed = plain
    .slice(0, end)
    .replaceAll(/ and \d+ more$| \(c\d[^)]*\)/g, "")
    .replaceAll(" in staging and prod", "");
  return listed.split(/, | and /).map((text) => {
    const [, name = "", number = "", stage] = /^(\S+) ?(.*?)(?: ?\bin (\S+))?$/.exec(text) ?? [];
    const version = number.replace(/\)$/, "").split(" ").at(-1)!;
    return { name, stage, version: version === "" ? undefined : { version, of: /^\((\S+) /.exec(number)?.[1] } };
  });
}

export function versionText(own: OwnVersion | undefined): string {
  return [own?.of, own?.version].filter(Boolean).join(" ");
}

/** What this version belongs to: "chart", or the image's short name. */
export function ownerOf({ kind, name }: ListedVersion): string {
  return kind === "chart" ? kind : name.split("/").at(-1)!;
}

/**
 * True if the app has this version, and the version belongs to the named chart or image. An unqualified version must be the app's
 * own.
 */
export function isAmong({ version, of }: OwnVersion, app: string, versions: readonly ListedVersion[] = []): boolean {
  const isOwn = (it: ListedVersion) =>
    it.kind === "pin" || (it.kind === "image" && (ownerOf(it) === app || (it.name === "" && it.isSetInValues === true)));
  return versions.some((it) => it.version === version && (of === undefined ? isOwn(it) : ownerOf(it) === of && !isOwn(it)));
}

/** A message may omit the version, or name a component whose version changed. Any other version must match the board. */
export function* misnumbered({ version }: Subject, { name, cell }: Described): Iterable<Finding> {
  if (version === undefined || versionText(version) === versionText(cell.ownVersion)) return;
  if (version.of !== undefined && isAmong(version, name, cell.current.versions)) return;
  yield ["version", `says "${versionText(version)}", and the board "${versionText(cell.ownVersion)}"`];
}

const signs: Readonly<Record<Trouble, RegExp>> = {
  refused: /Nothing|resource mapping/,
  unready: /not ready|(?:Available|Replicas): 0\/1|cannot be pulled|image pull error/,
  deleted: /missing/,
  edited: /differs in/,
};

/** A cause names at least one problem that the app has now, and none that it does not have. */
export function* miscaused(cause: string, { truth }: Described): Iterable<Finding> {
  const present = new Set<string>(Object.values(truth.troubles));
  const said = Object.entries(signs).flatMap(([trouble, sign]) => (sign.test(cause) ? trouble : []));
  if (said.length === 0 || said.some((it) => !present.has(it)))
    yield ["cause", `says "${cause}", but the app is ${[...present].join(" and ")}`];
}

/** The Bundle's name belongs in the folded details, and in the structured data of an event. */
export function* repeatsName(text: string, { truth, name }: Described): Iterable<Finding> {
  if (truth.bundle !== name && hasWord(text, truth.bundle)) yield ["name", `has the Bundle's name ${truth.bundle}`];
}

export interface StatusRow {
  /** Includes the cells of the line "Same for all". An empty cell is "". */
  readonly cells: Readonly<Record<string, string>>;
  readonly notes: string;
}

export function statusTable(text: string): { readonly titles: readonly string[]; readonly rows: readonly StatusRow[] } {
  const table = text.replace(/^(?:Blocked.*\n(?:.+\n)*\n)+/, "");
  const [head = "", ...blocks] = table.trimEnd().split(/\n(?=\S)/);
  const columns = [...head.matchAll(/\S+/g)];
  const common = blocks.find((it) => it.startsWith("Same for all: ")) ?? "";
  const shared = [...common.matchAll(/[:,] ([A-Z]+) (.*?)(?=, [A-Z]+ |$)/g)].map(([, title, cell]) => [title!, cell!] as const);
  const rows = blocks
    .filter((it) => it !== common && !it.startsWith("-o wide"))
    .map((block) => {
      const [line = "", ...notes] = block.split("\n").map((it) => it.trim());
      const own = columns.map((it, index) => [it[0], line.slice(it.index, columns[index + 1]?.index).trim()] as const);
      const cells = [...shared, ...own].map(([title, cell]) => [title, cell === "-" ? "" : cell] as const);
      return { cells: Object.fromEntries(cells), notes: notes.join(" ") };
    });
  return { titles: columns.map((it) => it[0]), rows };
}
