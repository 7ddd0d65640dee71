import { type VerdictKind, verdictTexts } from "./verdict-labels.ts";
import { formatAppWithVersion, joinWithAnd, shortenName, formatAppVersion, stripAppVersion } from "./app-text.ts";
import { formatValuesNote } from "../../fleet/values-note.ts";
import { shortenShaInVersion } from "../../text/short-version.ts";
import { capitalize } from "../../text/letter-case.ts";
import type { NamedApp } from "../../verdict/bundles/named-apps.ts";

/** The content of a first line: the apps, their verdict, and their locations. */
export interface Statement {
  /** Words before the apps, such as `The preview of `. With a prefix, the verb stays in the singular. */
  readonly prefix?: string;
  readonly apps: readonly NamedApp[];
  /** See `NamedApps.more` and `moreRemoved`. */
  readonly more: number;
  readonly moreRemoved?: number | undefined;
  readonly kind: VerdictKind;
  readonly places: readonly string[];
  /** True if the places are clusters, and not stages. */
  readonly isOnClusters: boolean;
}

/** `shop 2.4.1 is deployed to dev and test`, or `wiki is deployed to prod, and kiosk is removed there`. */
export function formatStatement(statement: Statement): string {
  const [first = statement, ...others] = splitIntoClauses(statement);
  return [
    formatClause(applyRemovalLocation(first)),
    ...others.map(applyRemovalLocation).map((it) => formatFurtherClause(it, statement)),
  ].join(", and ");
}

/** The locations are named only once; later clauses use "there". */
function formatFurtherClause(clause: Statement, { places }: Statement): string {
  return clause.places === places && places.length > 0
    ? `${formatClause({ ...clause, places: [] })} there`
    : formatClause(clause);
}

/** If all removed apps have the same location of their own, the clause names that location instead of all the statement's. */
function applyRemovalLocation(clause: Statement): Statement {
  const { kind, apps } = clause;
  const [stage, ...others] = new Set(apps.map((it) => it.stage));
  if ((kind !== "removedByChange" && kind !== "unmanaged") || stage === undefined) return clause;
  if (others.length > 0) return { ...clause, places: [] };
  return { ...clause, apps: apps.map((it) => ({ ...it, stage: undefined })), places: [stage], isOnClusters: false };
}

/** In a success, a removed app gets its own clause, "is removed". Any other verdict is about "the removal of" the app. */
function splitIntoClauses(statement: Statement): readonly Statement[] {
  const { prefix = "", apps, more, moreRemoved = 0, kind } = statement;
  if (prefix !== "" || (kind !== "deployed" && kind !== "deployedEarlier")) return [statement];
  const {
    staying = [],
    removed = [],
    unmanaged = [],
  } = Object.groupBy(apps, (it) => {
    if (it.isRemoved !== true) return "staying";
    return it.keepsResources === true ? "unmanaged" : "removed";
  });
  const unsetIsRemoved = (some: readonly NamedApp[]) => some.map((it) => ({ ...it, isRemoved: undefined }));
  // If every listed app is removed, all further apps are counted as removed too.
  const unlistedRemoved = staying.length > 0 ? moreRemoved : more;
  const clauses: readonly Statement[] = [
    { ...statement, apps: staying, more: more - unlistedRemoved },
    { ...statement, apps: unsetIsRemoved(removed), more: unlistedRemoved, kind: "removedByChange" },
    { ...statement, apps: unsetIsRemoved(unmanaged), more: removed.length > 0 ? 0 : unlistedRemoved, kind: "unmanaged" },
  ];
  return clauses.filter((it) => it.apps.length > 0);
}

/** The verdicts that are about a change. The others, such as "crashes", are about what runs, whichever version that is. */
const changeKinds: ReadonlySet<VerdictKind> = new Set(["deployed", "deployedEarlier", "underWay", "waiting", "failed", "heldUp"]);

function formatClause(statement: Statement): string {
  const { apps, more, kind, places, isOnClusters } = statement;
  const { one = "", many = "", preposition = "in" } = verdictTexts[kind].verb ?? {};
  const shownPreposition = isOnClusters && preposition === "in" ? "on" : preposition;
  const where = places.length > 0 && `${shownPreposition} ${joinWithAnd(places.map(shortenName))}`;
  const [only] = apps.length + more === 1 ? apps : [];
  if (kind === "backOnVersion" && only?.version !== undefined) {
    const version = shortenShaInVersion(formatAppVersion(only)) + formatValuesNote(only);
    return [formatAppWithVersion(stripAppVersion(only)), "is back on", version, where].filter(Boolean).join(" ");
  }
  const { text, isPlural } = formatStatementSubject(statement);
  return [text, isPlural ? many : one, where].filter(Boolean).join(" ");
}

/**
 * `cart 1.2 and pay 3.0`. A change that keeps the version is `A change to cart`, because "cart 1.1 failed" would name the healthy
 * release. Only the success of one app adds the running version: `A change to cart (version 1.1)`.
 */
export function formatStatementSubject({ prefix = "", apps, more, kind }: Pick<Statement, "prefix" | "apps" | "more" | "kind">) {
  const isDescribedAsChange = (app: NamedApp) => app.keepsVersion === true && (changeKinds.has(kind) || prefix !== "");
  const start = prefix || (apps.length > 0 && apps.every(isDescribedAsChange) ? "A change to " : "");
  const shown = apps.map((app) => {
    if (kind === "backOnVersion") return stripAppVersion(app);
    if (!isDescribedAsChange(app)) return app;
    const showsVersion = kind === "deployed" && apps.length + more === 1 && app.isSetInValues !== true;
    return showsVersion ? { ...app, of: app.of ?? "version" } : stripAppVersion(app);
  });
  const listed = start + joinWithAnd(shown.map(formatAppWithVersion), more);
  // An app's name is not capitalized.
  return { text: apps[0]?.isRemoved === true ? capitalize(listed) : listed, isPlural: start === "" && apps.length + more > 1 };
}
