import { verdictOf } from "../../../simulator/world/comment-table.ts";
import type { DrawnFleet } from "./fleet.ts";

// The law of fleets: neither the division of a repository into GitRepos nor a neighbour changes who is blamed, or where a change
// is reported to run. This check reads only the reports, and imports no product code.

/** The reports about one pull request at a rest. */
export interface Said {
  readonly number: number;
  readonly comments: string;
  /** The statuses of its merge commit. */
  readonly statuses: readonly { readonly state: string; readonly description: string }[];
  /** The chat's messages since the last rest, whatever they are about. */
  readonly chat: readonly Readonly<Record<string, unknown>>[];
  /** From `status --pull-request`, each as "cart | prod (c2) | deployed". */
  readonly places: readonly string[];
}

export interface FleetTwin {
  readonly fleet: DrawnFleet;
  readonly rests: readonly { readonly after: string; readonly said: readonly Said[] }[];
}

/** Compares one story in two fleets that have the same clusters. */
export function fleetDifferences(drawn: FleetTwin, plain: FleetTwin): readonly string[] {
  return drawn.rests.flatMap(({ after }, index) => {
    const [one = [], other = []] = [drawn, plain].map(({ rests, fleet: { stages } }) =>
      rests[index]!.said.flatMap((said) => [...blameIn(said), ...placesIn(said, stages)].map((it) => `#${said.number} ${it}`)),
    );
    return [
      ...surplus(one, other).map((it) => `after ${after}, only in this fleet: ${it}`),
      ...surplus(other, one).map((it) => `after ${after}, only in one GitRepo without a neighbour: ${it}`),
    ];
  });
}

/** Duplicates count. If two GitRepos each claim all of prod, each has claimed the other's cluster. */
function surplus(claims: readonly string[], others: readonly string[]): readonly string[] {
  return others.reduce((left, it) => (left.includes(it) ? left.toSpliced(left.indexOf(it), 1) : left), claims);
}

/** A GitRepo that is late has its own message, so the number of times that somebody is blamed is ignored. */
export function* blameIn({ number, comments, statuses, chat }: Said): Iterable<string> {
  if (verdictOf(comments).startsWith("❌")) yield "is blamed in its comment";
  if (comments.includes(`@author${number} `)) yield "is blamed with a mention in a comment";
  if (statuses.some((it) => it.state === "failure")) yield "is blamed in a status";
  if (JSON.stringify(chat).includes(`<@U${number}>`)) yield "is blamed in the chat";
}

/**
 * A single GitRepo has one status for all clusters, and one row per stage. So several statuses or rows count only if they all
 * report the change as deployed.
 */
function* placesIn({ number, comments, statuses, chat, places }: Said, stages: DrawnFleet["stages"]): Iterable<string> {
  const texts = {
    "its comment": [verdictOf(comments)].filter((it) => it.startsWith("✅")),
    "a status": statuses.every((it) => it.state === "success") ? statuses.map((it) => it.description) : [],
    "the chat": chat.map((it) => String(it["text"])).filter((it) => new RegExp(`^✅.* by author${number}\\b`).test(it)),
  };
  for (const [output, own] of Object.entries(texts))
    for (const cluster of own.flatMap((it) => clustersClaimedIn(it, stages))) yield `runs on ${cluster}, says ${output}`;
  for (const [place, rows] of Map.groupBy(places, (it) => it.split(/ \| | \(/, 2).join(" in ")))
    if (rows.every((it) => it.endsWith(" | deployed"))) yield `runs as ${place}, says status`;
}

/** Reads "deployed to dev and prod (c2, c5)" and "cart in dev is deployed". A stage's name alone claims all of its clusters. */
function clustersClaimedIn(text: string, stages: DrawnFleet["stages"]): readonly string[] {
  const [places = ""] = /^[^·;]* deployed[^·;]*/.exec(text) ?? [];
  const claimed = [...places.matchAll(/(\w+)(?: \((c\d[^)]*)\))?/g)].flatMap(
    ([, name, some]) => some?.split(", ") ?? Object.keys(stages).filter((it) => it === name || stages[it] === name),
  );
  // "web (2.1 in prod) is deployed to dev and prod" claims prod once.
  return [...new Set(claimed)];
}
