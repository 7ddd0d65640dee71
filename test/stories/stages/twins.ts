import { verdictOf } from "../../../simulator/world/comment-table.ts";
import type { DrawnFleet } from "../random/fleet.ts";

// The law of twins: a story with `targets` and the same story with only labels name the same stages and versions for each change.
// This check reads only what receivers got, and imports no product code.

interface Changed {
  readonly name: string;
  readonly images?: readonly { readonly after: string }[];
}

interface Event {
  readonly type: string;
  readonly data: {
    readonly stages?: readonly string[];
    readonly apps: readonly { readonly name: string; readonly bundle?: string; readonly stages?: readonly string[] }[];
    readonly pullRequests: readonly { readonly number: number }[];
    readonly rollout?: {
      readonly clusters: object;
      readonly changes?: { readonly added: readonly Changed[]; readonly changed: readonly Changed[] };
    };
  };
}

export interface Twin {
  readonly fleet: DrawnFleet;
  readonly events: readonly Event[];
  /** The Markdown of each pull request's comments, from #1 on. */
  readonly comments: readonly string[];
}

export function differences(withTargets: Twin, withLabels: Twin): readonly string[] {
  return withTargets.comments.flatMap((comment, index) => {
    const number = index + 1;
    const found = [
      ...ofComments(comment, withLabels.comments[index] ?? "", withLabels.fleet),
      ...ofEvents(claims(withTargets, number), claims(withLabels, number)),
    ];
    return found.map((it) => `#${number}: ${it}`);
  });
}

function withoutLater(verdict: string): string {
  return verdict
    .replaceAll(/, after #\d+|; later changed by #\d+/g, "")
    .replace(" was deployed", " is deployed")
    .replace(" were deployed", " are deployed");
}

function stagesIn(text: string): readonly string[] {
  return text.match(/(?<![\w-])(?:dev|test|staging|prod|production)(?![\w-])/g) ?? [];
}

/**
 * With targets, the first line summarizes several rows by the worst one. So only a success has identical text, apart from the
 * name of a fix that only one stage has needed, and of a later edit that only one stage has run.
 */
function ofComments(withTargets: string, withLabels: string, { division, stages }: DrawnFleet): readonly string[] {
  const [one = "", other = ""] = [withTargets, withLabels].map((it) => (it === "" ? "" : withoutLater(verdictOf(it))));
  // If each cluster has its own GitRepo, problems are reported with the cluster names.
  const named = stagesIn(
    division === "a GitRepo for each cluster"
      ? other.replaceAll(/\b(?:house-)?(c\d+)\b/g, (_, it: string) => stages[it] ?? "")
      : other,
  );
  const isAlike =
    one.startsWith("✅") || other.startsWith("✅")
      ? one === other
      : stagesIn(one).length === 0 || (named.length > 0 && named.every((it) => stagesIn(withTargets).includes(it)));
  return isAlike ? [] : [`the comment says "${one}" with targets, and "${other}" with labels`];
}

/** What the events report for a pull request: each app in each stage, and each version of an app. */
function claims({ events }: Twin, number: number): ReadonlySet<string> {
  const own = events.filter((it) => it.data.pullRequests.some((named) => named.number === number));
  return new Set(
    own.flatMap(({ type, data: { apps, stages: ofAll = [], rollout } }) => {
      const { added = [], changed = [] } = rollout?.changes ?? {};
      return [
        ...apps.flatMap(({ name, stages = ofAll }) => stages.map((stage) => `${type} of ${name} in ${stage}`)),
        ...[...added, ...changed].flatMap(({ name, images = [] }) => images.map(({ after }) => `${type} of ${name} ${after}`)),
      ];
    }),
  );
}

function ofEvents(withTargets: ReadonlySet<string>, withLabels: ReadonlySet<string>): readonly string[] {
  return [
    ...[...withTargets].filter((it) => !withLabels.has(it)).map((it) => `only targets give ${it}`),
    ...[...withLabels].filter((it) => !withTargets.has(it)).map((it) => `only labels give ${it}`),
  ];
}
