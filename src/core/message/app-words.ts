import { helmOpNameOf } from "../fleet/helm-op.ts";
import { stageWordIn, wordsOf } from "../fleet/stage-words.ts";
import { valuesRemark } from "../fleet/values-remark.ts";
import { limits } from "../limits.ts";
import type { NamedApp, NamedApps } from "../rollout/named-apps.ts";
import { cut } from "../template/cut.ts";
import { oneLine } from "../template/one-line.ts";

// The words for apps and stages that the first lines of a comment and of a chat message share. All are plain text.

interface Deployed {
  /** Without its namespace. */
  readonly gitRepo: string;
  readonly target: string;
  readonly apps?: NamedApps | undefined;
}

export interface AppsInStage {
  readonly apps: readonly NamedApp[];
  readonly more: number;
  /** "" if nothing names one. */
  readonly stage: string;
}

/**
 * Returns a function that parts an app from its stage: `shop-prod` is `shop` in `prod`. A word such as `test` can be a part of an
 * app's name. It counts as a stage only if `all` has that app with another word.
 */
export function stageNaming(all: readonly Deployed[]): (one: Deployed) => AppsInStage {
  const names = new Set(all.flatMap((it) => appsIn(it).map((app) => app.name)));
  const byStem = Map.groupBy(names, (it) => parted(it)?.stem ?? it);
  return (one) => {
    const { gitRepo, target, apps: { stage: label, more = 0 } = {} } = one;
    const apps = appsIn(one);
    const [first] = apps as [NamedApp];
    const own = apps.length === 1 ? parted(first.name) : undefined;
    const isParted = own !== undefined && own.stem !== "" && (own.isCertain || byStem.get(own.stem)?.length !== 1);
    const outer = first.name === plainName(gitRepo) ? undefined : parted(gitRepo);
    const ofGitRepo = outer && (outer.isCertain || gitRepo.endsWith(outer.stage)) ? outer.stage : "";
    const stage = label ?? (isParted ? own.stage : ofGitRepo);
    return {
      apps: isParted ? [{ ...first, name: own.stem }] : apps,
      more,
      stage: stage === "" || target === "" || stage === target ? stage || target : `${stage} (${target})`,
    };
  };
}

function appsIn({ gitRepo, apps }: Deployed): readonly NamedApp[] {
  return (apps?.listed ?? [{ name: gitRepo }]).map((it) => ({ ...it, name: plainName(it.name) }));
}

function plainName(name: string): string {
  return helmOpNameOf(name) ?? name;
}

function parted(name: string): { stem: string; stage: string; isCertain: boolean } | undefined {
  const words = wordsOf(name);
  const word = stageWordIn(words);
  if (word === undefined) return undefined;
  const { before, after, isCertain } = word;
  const stage = words.slice(before.length, words.length - after.length).join("-");
  return { stem: [...before, ...after].join("-"), stage, isCertain };
}

/** `shop 2.4.1`, `shop 2.4.0 → 2.4.1`, `shop (redis 7.4)`, `the removal of shop`. */
export function appText(app: NamedApp): string {
  const { name, version, of, isRemoved } = app;
  if (isRemoved === true) return `the removal of ${shortText(name)}`;
  if (version === undefined) return shortText(name);
  return `${shortText(name)} ${of === undefined ? versionText(app) : `(${versionText(app)})`}${valuesRemark(app)}`;
}

export function versionText({ version = "", before, of }: NamedApp): string {
  // A tag says enough. Its digest counts only if nothing else has changed.
  const [tag = "", formerTag] = [version, before].map((it) => it?.split("@")[0]);
  const sides = tag === formerTag ? [before, version] : [formerTag, tag];
  return [of && shortText(of), sides.flatMap((it) => (it ? shortText(it) : [])).join(" → ")].filter(Boolean).join(" ");
}

/** `dev, test and prod`, or `a, b, c and 4 more`. */
export function enumerated(names: readonly string[], more = 0): string {
  const isWhole = more === 0 && names.length <= limits.namesInDescriptionMax + 1;
  const listed = isWhole ? names : names.slice(0, limits.namesInDescriptionMax);
  const parts = isWhole ? listed : [...listed, `${names.length + more - listed.length} more`];
  return parts.length < 2 ? parts.join() : `${parts.slice(0, -1).join(", ")} and ${parts.at(-1)}`;
}

/** `3 clusters`, `2 of 3 clusters`. */
export function clustersText(count: number, total = count): string {
  return `${count === total ? "" : `${count} of `}${total} ${total === 1 ? "cluster" : "clusters"}`;
}

export interface Statement {
  /** Makes one subject of all: `The preview of `. */
  readonly prefix?: string;
  readonly subjects: readonly string[];
  readonly more: number;
  /** In the singular, with the word that comes before a stage: `is deployed to`. */
  readonly verb: string;
  readonly places: readonly string[];
  /** True if the places are clusters, and not stages. */
  readonly isOnClusters: boolean;
}

const plurals: Readonly<Record<string, string>> = { is: "are", was: "were", has: "have", crashes: "crash", runs: "run" };

/** `shop 2.4.1 is deployed to dev and test`. */
export function statementText({ prefix = "", subjects, more, verb, places, isOnClusters }: Statement): string {
  const plural = verb.replace(/^\w+/, (it) => plurals[it] ?? it);
  const subject = (prefix + enumerated(subjects, more)).replace(/^the /, "The ");
  const said = `${subject} ${prefix === "" && subjects.length + more > 1 ? plural : verb}`;
  if (places.length === 0) return said.replace(/ \w+$/, "");
  return `${isOnClusters ? said.replace(/ in$/, " on") : said} ${enumerated(places.map(shortText))}`;
}

function shortText(text: string): string {
  return cut(oneLine(text), limits.nameInTextMax);
}
