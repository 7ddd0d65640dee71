import { type Document, isMap, isSeq, LineCounter, type Node, parseAllDocuments } from "yaml";
import { findLegacyEventsPaths, toOriginalPath } from "../../core/notification/schema/legacy-events.ts";
import { findMetadataProblems } from "../../core/notification/schema/metadata-problems.ts";
import { formatProblem } from "../../core/notification/schema/problem.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { type ParsedNotification, parseNotification } from "../../core/notification/schema/parse-notification.ts";
import { limits } from "../../core/limits.ts";
import { formatFoundValue, quotePrintable } from "../../core/fields/format-value.ts";
import type { ProblemCode } from "../../core/fields/problem-codes.ts";
import { formatNotificationName } from "../../core/notification/resolving/context-conflicts.ts";
import type { NotificationIdentity, Problem } from "../../core/notification/rule.ts";
import { apiGroup } from "../../core/notification/schema/schema.ts";
import { findClosestMatch } from "../../core/text/suggest.ts";
import { findAmbiguousWords } from "./ambiguous-words.ts";
import { type SourceDocument, type FilePosition, toFilePosition, locateProblem } from "./position.ts";
import type { SourceFile } from "./source.ts";
import { findInvalidCharacter, type YamlError, listYamlErrors } from "./yaml-errors.ts";
import { toObject } from "../../core/fleet/raw-value.ts";
import { findLostValues } from "./lost-values.ts";
import { getFamilyName, isClusterWide } from "../../core/notification/resolving/chains.ts";
import { selectsAllGitRepos } from "../../core/notification/resolving/match.ts";

/** One line of what `check` prints. */
export interface CheckFinding extends FilePosition {
  readonly file: string;
  readonly code: ProblemCode | "EgressRefused";
  readonly message: string;
}

/** A Notification in a file. */
export interface CheckedNotification {
  /** The object as written in the file. */
  readonly object: unknown;
  readonly parsed: ParsedNotification;
  /** Locates a problem of this Notification in the file. */
  readonly locate: (problem: Problem) => CheckFinding;
}

export interface CheckedSource {
  /** Errors. */
  readonly findings: readonly CheckFinding[];
  /** Syntax that works but has a better alternative. */
  readonly suggestions: readonly CheckFinding[];
  readonly notifications: readonly CheckedNotification[];
  /** The names of the Secrets in the same source. */
  readonly secrets: readonly string[];
}

/** Checks the Notifications in one source. Objects of other kinds are ignored. */
export function checkSource(source: SourceFile): CheckedSource {
  const { file, text } = source;
  const lines = new LineCounter();
  const unreadable = findInvalidCharacter(text);
  if (unreadable !== null) {
    lines.lineStarts.push(...findLineStarts(text.slice(0, unreadable.offset)));
    return { findings: [toYamlFinding(unreadable, { lines, file })], suggestions: [], notifications: [], secrets: [] };
  }
  // Report each error once, with its position. By default the parser prints some itself.
  const documents = parseAllDocuments(text, {
    lineCounter: lines,
    merge: true,
    prettyErrors: false,
    uniqueKeys: false,
    logLevel: "error",
  });
  const findings: CheckFinding[] = [];
  const suggestions: CheckFinding[] = [];
  const notifications: CheckedNotification[] = [];
  const secrets: string[] = [];
  const names = new Set<string>();
  for (const document of documents) {
    const located = { document, lines, text };
    const errors = listYamlErrors(document, text).map((it) => toYamlFinding(it, { lines, file }));
    const objects = errors.length > 0 ? [] : listObjects(document);
    const ours = objects.filter((it) => isNotificationObject(it.value));
    secrets.push(...objects.flatMap((it) => getSecretName(it.value)));
    for (const found of ours) {
      const checked = checkObject(found, { located, file });
      errors.push(...checked.findings, ...checkDuplicateName(checked.notification, names));
      names.add(formatNotificationName(getIdentity(checked.notification.parsed)));
      suggestions.push(...suggestRenamedFields(checked.notification));
      notifications.push(checked.notification);
    }
    if (errors.length + ours.length === 0) continue;
    const lostValueFindings = findLostValues(document, text).map((it): CheckFinding => ({
      ...toYamlFinding(it, { lines, file }),
      code: "AmbiguousYaml",
    }));
    // A lost value is the cause of the errors on its line. If that line has no error, the remaining value happens to be valid, so
    // this is only a suggestion.
    const lostLines = new Set(lostValueFindings.map((it) => it.line));
    const errorLines = new Set(errors.map((it) => it.line));
    findings.push(
      ...errors.filter((it) => !lostLines.has(it.line)),
      ...lostValueFindings.filter((it) => errorLines.has(it.line)),
    );
    suggestions.push(...lostValueFindings.filter((it) => !errorLines.has(it.line)));
  }
  if (findings.length === 0) findings.push(...checkHasObjects(source, documents));
  return { findings, suggestions, notifications, secrets };
}

function getSecretName(value: unknown): readonly string[] {
  const { kind, metadata } = toObject(value);
  const { name } = toObject(metadata);
  return kind === "Secret" && typeof name === "string" ? [name] : [];
}

function suggestRenamedFields({ object, locate }: CheckedNotification): readonly CheckFinding[] {
  const message = '"on" has been renamed to "events". Use the new name; the old name still works.';
  return findLegacyEventsPaths(toObject(object)).map((path) => locate({ code: "RenamedField", path, message }));
}

/** Reports a duplicate within one file: the API server keeps only the last. Two files may be for two different clusters. */
function checkDuplicateName({ parsed, locate }: CheckedNotification, before: ReadonlySet<string>): readonly CheckFinding[] {
  const name = formatNotificationName(getIdentity(parsed));
  if (getIdentity(parsed).name === "" || !before.has(name)) return [];
  const notification = parsed.kind === "valid" ? parsed.notification : null;
  const mayOverride = notification !== null && !isClusterWide(notification) && !selectsAllGitRepos(notification);
  const hint = mayOverride
    ? ` If both are overrides, rename one and set "overrides: ${getFamilyName(notification)}" in its spec.`
    : "";
  const message = `${name} is defined twice in this file, and only the last definition would be applied. Remove the duplicate.${hint}`;
  return [locate({ code: "DuplicateName", path: ["metadata", "name"], message })];
}

function getIdentity(parsed: ParsedNotification): NotificationIdentity {
  return parsed.kind === "valid" ? parsed.notification.identity : parsed.identity;
}

/** Reports an explicitly named file that has no objects. Either it is the wrong file, or its generator failed. */
function checkHasObjects({ file, isNamed = false }: SourceFile, documents: readonly Document[]): readonly CheckFinding[] {
  if (!isNamed || documents.some((it) => isMap(it.contents))) return [];
  const first = documents.find((it) => it.contents !== null)?.toJS() as unknown;
  const message = `Found ${formatFoundValue(first)}; expected Kubernetes objects. Check that this is the right file.`;
  return [{ file, line: 1, column: 1, code: "NotAnObject", message }];
}

function toYamlFinding({ offset, message }: YamlError, { lines, file }: { lines: LineCounter; file: string }): CheckFinding {
  return { file, ...toFilePosition(offset, lines), code: "InvalidYaml", message };
}

function findLineStarts(text: string): readonly number[] {
  return [0, ...Array.from(text.matchAll(/\n/g), (it) => it.index + 1)];
}

/** Checks one object. check-together.ts adds the problems that depend on other objects. */
function checkObject(
  { value, prefix, node }: FoundObject,
  { located, file }: { located: SourceDocument; file: string },
): { findings: readonly CheckFinding[]; notification: CheckedNotification } {
  const locate = (found: Problem): CheckFinding => {
    const problem = { ...found, path: toOriginalPath(toObject(value), found.path) };
    const position = locateProblem({ ...problem, path: [...prefix, ...problem.path] }, located);
    return { file, ...position, code: problem.code as ProblemCode, message: formatProblem(problem) };
  };
  const words = findAmbiguousWords(node, located).map(({ word, line, column }): CheckFinding => {
    const message = `kubectl reads ${quotePrintable(word)} without quotes as a boolean. Quote it, or use true or false.`;
    return { file, line, column, code: "AmbiguousYaml", message };
  });
  const parsed = parseNotification(value);
  const problems = [...findMetadataProblems(value), ...(parsed.kind === "invalid" ? parsed.problems : [])].map(locate);
  return { findings: [...words, ...problems], notification: { object: value, parsed, locate } };
}

interface FoundObject {
  readonly value: unknown;
  readonly prefix: readonly (string | number)[];
  readonly node: Node;
}

/** The object of a document, or those of a List, as `kubectl get -o yaml` prints them. */
function listObjects(document: Document): readonly FoundObject[] {
  const value: unknown = document.toJS({ maxAliasCount: limits.yamlAliasesMax });
  return document.contents === null ? [] : flattenLists({ value, prefix: [], node: document.contents });
}

/** As for kubectl, a List may contain Lists. The depth of the document limits the recursion. */
function flattenLists(object: FoundObject): readonly FoundObject[] {
  const { value, prefix, node } = object;
  const { kind, items: values } = toObject(value);
  const items = isMap(node) ? node.get("items", true) : null;
  if (!String(kind).endsWith("List") || !isSeq(items) || !Array.isArray(values)) return [object];
  return values.flatMap((it: unknown, index) => {
    const item = items.items[index] as Node | undefined;
    return item === undefined ? [] : flattenLists({ value: it, prefix: [...prefix, "items", index], node: item });
  });
}

/**
 * True for Notifications and ClusterNotifications, also with a typo: a misspelt kind in our group, or one of our kinds with a
 * misspelt or missing group. Other groups may have a kind of the same name.
 */
function isNotificationObject(value: unknown): boolean {
  const { apiVersion, kind } = toObject(value);
  const [group = "", ...version] = typeof apiVersion === "string" ? apiVersion.split("/") : [];
  if (group === apiGroup) return kind !== "Delivery";
  const isOurKind = kind === "Notification" || kind === "ClusterNotification";
  return isOurKind && (version.length === 0 || findClosestMatch(group, [apiGroup]) !== null);
}

/** The parsed Notification; null if it is invalid. */
export function getValidNotification({ parsed }: CheckedNotification): Notification | null {
  return parsed.kind === "valid" ? parsed.notification : null;
}
