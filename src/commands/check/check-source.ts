import { type Document, isMap, isSeq, LineCounter, type Node, parseAllDocuments } from "yaml";
import { formerEventsIn, pathAsWritten } from "../../core/notification/schema/former-events.ts";
import { metadataProblems } from "../../core/notification/schema/metadata-problems.ts";
import { formatProblem } from "../../core/notification/schema/problem.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { type ParsedNotification, parseNotification } from "../../core/notification/schema/parse-notification.ts";
import { limits } from "../../core/limits.ts";
import { found, printable } from "../../core/fields/found.ts";
import type { ProblemCode } from "../../core/fields/problem-codes.ts";
import { nameOf } from "../../core/notification/resolving/context-conflicts.ts";
import type { NotificationIdentity, Problem } from "../../core/notification/rule.ts";
import { apiGroup } from "../../core/notification/schema/schema.ts";
import { nearest } from "../../core/text/suggest.ts";
import { ambiguousWords } from "./ambiguous-words.ts";
import { type PlacedDocument, type Position, positionAt, positionOf } from "./position.ts";
import type { Source } from "./source.ts";
import { unreadableCharacter, type YamlError, yamlErrors } from "./yaml-errors.ts";
import { objectOf } from "../../core/fleet/raw-value.ts";
import { lostValues } from "./lost-values.ts";
import { familyNameOf, isClusterWide } from "../../core/notification/resolving/chains.ts";
import { selectsAll } from "../../core/notification/resolving/match.ts";

/** One line of what `check` prints. */
export interface Finding extends Position {
  readonly file: string;
  readonly code: ProblemCode;
  readonly message: string;
}

/** A Notification in a file. */
export interface CheckedNotification {
  /** The object as written in the file. */
  readonly object: unknown;
  readonly parsed: ParsedNotification;
  /** Locates a problem of this Notification in the file. */
  readonly place: (problem: Problem) => Finding;
}

export interface CheckedSource {
  /** Errors. */
  readonly findings: readonly Finding[];
  /** Syntax that works but has a better alternative. */
  readonly suggestions: readonly Finding[];
  readonly notifications: readonly CheckedNotification[];
  /** The names of the Secrets beside them. */
  readonly secrets: readonly string[];
}

/** Checks the Notifications in one source. Objects of other kinds are ignored. */
export function checkSource(source: Source): CheckedSource {
  const { file, text } = source;
  const lines = new LineCounter();
  const unreadable = unreadableCharacter(text);
  if (unreadable !== null) {
    lines.lineStarts.push(...lineStartsOf(text.slice(0, unreadable.offset)));
    return { findings: [yamlFinding(unreadable, { lines, file })], suggestions: [], notifications: [], secrets: [] };
  }
  // Report each error once, with its position. By default the parser prints some itself.
  const documents = parseAllDocuments(text, {
    lineCounter: lines,
    merge: true,
    prettyErrors: false,
    uniqueKeys: false,
    logLevel: "error",
  });
  const findings: Finding[] = [];
  const suggestions: Finding[] = [];
  const notifications: CheckedNotification[] = [];
  const secrets: string[] = [];
  const names = new Set<string>();
  for (const document of documents) {
    const placed = { document, lines, text };
    const errors = yamlErrors(document, text).map((it) => yamlFinding(it, { lines, file }));
    const objects = errors.length > 0 ? [] : objectsOf(document);
    const ours = objects.filter((it) => isOurs(it.value));
    secrets.push(...objects.flatMap((it) => secretIn(it.value)));
    for (const found of ours) {
      const checked = checkObject(found, { placed, file });
      errors.push(...checked.findings, ...repeated(checked.notification, names));
      names.add(nameOf(identityOf(checked.notification.parsed)));
      suggestions.push(...newNames(checked.notification));
      notifications.push(checked.notification);
    }
    if (errors.length + ours.length === 0) continue;
    const lost = lostValues(document, text).map((it): Finding => ({
      ...yamlFinding(it, { lines, file }),
      code: "AmbiguousYaml",
    }));
    // A lost value is the cause of the errors on its line. Without such an error, the rest of it is valid by chance.
    const [lostLines, errorLines] = [new Set(lost.map((it) => it.line)), new Set(errors.map((it) => it.line))];
    findings.push(...errors.filter((it) => !lostLines.has(it.line)), ...lost.filter((it) => errorLines.has(it.line)));
    suggestions.push(...lost.filter((it) => !errorLines.has(it.line)));
  }
  if (findings.length === 0) findings.push(...withoutObjects(source, documents));
  return { findings, suggestions, notifications, secrets };
}

function secretIn(value: unknown): readonly string[] {
  const { kind, metadata } = objectOf(value);
  const { name } = objectOf(metadata);
  return kind === "Secret" && typeof name === "string" ? [name] : [];
}

function newNames({ object, place }: CheckedNotification): readonly Finding[] {
  const message = '"on" has been renamed to "events". Use the new name; the old name still works.';
  return formerEventsIn(objectOf(object)).map((path) => place({ code: "RenamedField", path, message }));
}

/** Reports a duplicate within one file: the API server keeps only the last. Two files may be for two different clusters. */
function repeated({ parsed, place }: CheckedNotification, before: ReadonlySet<string>): readonly Finding[] {
  const name = nameOf(identityOf(parsed));
  if (identityOf(parsed).name === "" || !before.has(name)) return [];
  const own = parsed.kind === "valid" ? parsed.notification : null;
  const mayOverride = own !== null && !isClusterWide(own) && !selectsAll(own);
  const hint = mayOverride ? ` If both are overrides, rename one and set "overrides: ${familyNameOf(own)}" in its spec.` : "";
  const message = `${name} is defined twice in this file, and only the last definition would be applied. Remove the duplicate.${hint}`;
  return [place({ code: "DuplicateName", path: ["metadata", "name"], message })];
}

function identityOf(parsed: ParsedNotification): NotificationIdentity {
  return parsed.kind === "valid" ? parsed.notification.identity : parsed.identity;
}

/** Reports an explicitly named file that has no objects. Either it is the wrong file, or its generator failed. */
function withoutObjects({ file, isNamed = false }: Source, documents: readonly Document[]): readonly Finding[] {
  if (!isNamed || documents.some((it) => isMap(it.contents))) return [];
  const first = documents.find((it) => it.contents !== null)?.toJS() as unknown;
  const message = `Found ${found(first)}; expected Kubernetes objects. Check that this is the right file.`;
  return [{ file, line: 1, column: 1, code: "NotAnObject", message }];
}

function yamlFinding({ offset, message }: YamlError, { lines, file }: { lines: LineCounter; file: string }): Finding {
  return { file, ...positionAt(offset, lines), code: "InvalidYaml", message };
}

function lineStartsOf(text: string): readonly number[] {
  return [0, ...Array.from(text.matchAll(/\n/g), (it) => it.index + 1)];
}

/** Checks one object. check-together.ts adds the problems that depend on other objects. */
function checkObject(
  { value, prefix, node }: FoundObject,
  { placed, file }: { placed: PlacedDocument; file: string },
): { findings: readonly Finding[]; notification: CheckedNotification } {
  const place = (found: Problem): Finding => {
    const problem = { ...found, path: pathAsWritten(objectOf(value), found.path) };
    const position = positionOf({ ...problem, path: [...prefix, ...problem.path] }, placed);
    return { file, ...position, code: problem.code as ProblemCode, message: formatProblem(problem) };
  };
  const words = ambiguousWords(node, placed).map(({ word, line, column }): Finding => {
    const message = `kubectl reads ${printable(word)} without quotes as a boolean. Quote it, or use true or false.`;
    return { file, line, column, code: "AmbiguousYaml", message };
  });
  const parsed = parseNotification(value);
  const problems = [...metadataProblems(value), ...(parsed.kind === "invalid" ? parsed.problems : [])].map(place);
  return { findings: [...words, ...problems], notification: { object: value, parsed, place } };
}

interface FoundObject {
  readonly value: unknown;
  readonly prefix: readonly (string | number)[];
  readonly node: Node;
}

/** The object of a document, or those of a List, as `kubectl get -o yaml` prints them. */
function objectsOf(document: Document): readonly FoundObject[] {
  const value: unknown = document.toJS({ maxAliasCount: limits.yamlAliasesMax });
  return document.contents === null ? [] : withoutLists({ value, prefix: [], node: document.contents });
}

/** Flattens Lists. As for kubectl, a List may contain Lists; the depth of the document limits the recursion. */
function withoutLists(object: FoundObject): readonly FoundObject[] {
  const { value, prefix, node } = object;
  const { kind, items: values } = objectOf(value);
  const items = isMap(node) ? node.get("items", true) : null;
  if (!String(kind).endsWith("List") || !isSeq(items) || !Array.isArray(values)) return [object];
  return values.flatMap((it: unknown, index) => {
    const item = items.items[index] as Node | undefined;
    return item === undefined ? [] : withoutLists({ value: it, prefix: [...prefix, "items", index], node: item });
  });
}

/**
 * True for Notifications and ClusterNotifications, also with a typo: a misspelt kind in our group, or one of our kinds with a
 * misspelt or missing group. Other groups may have a kind of the same name.
 */
function isOurs(value: unknown): boolean {
  const { apiVersion, kind } = objectOf(value);
  const [group = "", ...version] = typeof apiVersion === "string" ? apiVersion.split("/") : [];
  if (group === apiGroup) return kind !== "Delivery";
  const isOurKind = kind === "Notification" || kind === "ClusterNotification";
  return isOurKind && (version.length === 0 || nearest(group, [apiGroup]) !== null);
}

/** The parsed Notification; null if it is invalid. */
export function validOf({ parsed }: CheckedNotification): Notification | null {
  return parsed.kind === "valid" ? parsed.notification : null;
}
