import { type VerdictKind, verdictWords } from "./verdict-words.ts";
import { appText, enumerated, shortText, versionText, withoutVersion } from "./app-words.ts";
import { valuesRemark } from "../../fleet/values-remark.ts";
import { withShortSha } from "../../text/short-version.ts";
import { capitalised } from "../../text/letter-case.ts";
import type { NamedApp } from "../../verdict/bundles/named-apps.ts";

/** What a first line says: of which apps, what, and where. */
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
export function statementText(statement: Statement): string {
  const [first = statement, ...others] = clausesOf(statement);
  return [clauseText(withPlaceOfApp(first)), ...others.map(withPlaceOfApp).map((it) => furtherText(it, statement))].join(
    ", and ",
  );
}

/** The places are said once. */
function furtherText(clause: Statement, { places }: Statement): string {
  return clause.places === places && places.length > 0 ? `${clauseText({ ...clause, places: [] })} there` : clauseText(clause);
}

/** Removed apps that all have the same place of their own are removed from that place, and not from all of the statement's. */
function withPlaceOfApp(clause: Statement): Statement {
  const { kind, apps } = clause;
  const [stage, ...others] = new Set(apps.map((it) => it.stage));
  if ((kind !== "removedByChange" && kind !== "unmanaged") || stage === undefined) return clause;
  if (others.length > 0) return { ...clause, places: [] };
  return { ...clause, apps: apps.map((it) => ({ ...it, stage: undefined })), places: [stage], isOnClusters: false };
}

/** A success says of a removed app that it is removed. Any other verdict is about "the removal of" the app. */
function clausesOf(statement: Statement): readonly Statement[] {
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
  const plain = (some: readonly NamedApp[]) => some.map((it) => ({ ...it, isRemoved: undefined }));
  const uncounted = staying.length > 0 ? moreRemoved : more;
  const clauses: readonly Statement[] = [
    { ...statement, apps: staying, more: more - uncounted },
    { ...statement, apps: plain(removed), more: uncounted, kind: "removedByChange" },
    { ...statement, apps: plain(unmanaged), more: removed.length > 0 ? 0 : uncounted, kind: "unmanaged" },
  ];
  return clauses.filter((it) => it.apps.length > 0);
}

/** The verdicts that are about a change. The others, such as "crashes", are about what runs, whichever version that is. */
const changeKinds: ReadonlySet<VerdictKind> = new Set(["deployed", "deployedEarlier", "underWay", "waiting", "failed", "heldUp"]);

function clauseText(statement: Statement): string {
  const { apps, more, kind, places, isOnClusters } = statement;
  const { one = "", many = "", preposition = "in" } = verdictWords[kind].verb ?? {};
  const where =
    places.length > 0 && `${isOnClusters && preposition === "in" ? "on" : preposition} ${enumerated(places.map(shortText))}`;
  const [only] = apps.length + more === 1 ? apps : [];
  if (kind === "backOnVersion" && only?.version !== undefined)
    return [appText(withoutVersion(only)), "is back on", withShortSha(versionText(only)) + valuesRemark(only), where]
      .filter(Boolean)
      .join(" ");
  const { text, isPlural } = writeSubject(statement);
  return [text, isPlural ? many : one, where].filter(Boolean).join(" ");
}

/**
 * `cart 1.2 and pay 3.0`. A change that leaves the version alone is `A change to cart`, because "cart 1.1 failed" would name the
 * healthy release. Only the success of one app adds the version that runs: `A change to cart (version 1.1)`.
 */
export function writeSubject({ prefix = "", apps, more, kind }: Pick<Statement, "prefix" | "apps" | "more" | "kind">) {
  const isOfChange = (app: NamedApp) => app.keepsVersion === true && (changeKinds.has(kind) || prefix !== "");
  const start = prefix || (apps.length > 0 && apps.every(isOfChange) ? "A change to " : "");
  const shown = apps.map((app) => {
    if (kind === "backOnVersion") return withoutVersion(app);
    if (!isOfChange(app)) return app;
    const showsVersion = kind === "deployed" && apps.length + more === 1 && app.isSetInValues !== true;
    return showsVersion ? { ...app, of: app.of ?? "version" } : withoutVersion(app);
  });
  const listed = start + enumerated(shown.map(appText), more);
  // An app's name keeps its small first letter.
  return { text: apps[0]?.isRemoved === true ? capitalised(listed) : listed, isPlural: start === "" && apps.length + more > 1 };
}
