import { gzipSync } from "node:zlib";
import { storedPlaces } from "../core/delivery/storage/stored-named-apps.ts";
import { isSameValue } from "../core/fleet/same-record.ts";
import { type Version, versionKinds } from "../core/fleet/version.ts";
import { rereadSentence, rereadWholeError } from "../core/former/error-texts.ts";
import {
  type LastChange,
  type PastPullRequest,
  type PastPush,
  type PastRollout,
  outcomes,
} from "../core/history/rollout-history.ts";
import type { BundleChange, Changes } from "../core/verdict/bundles/bundle-changes.ts";
import { type Row, count, gunzipped, optional, refuse, row, text } from "./packed-cells.ts";
import { rareFieldsSchema, storedTakenAway } from "./rollout-history-schema.ts";

/*
 * The text of `spec.rollouts` is the JSON `[stems, rows, errorsRead]`, compressed with gzip, in base64. A search for a pull request may
 * read 50,000 rollouts, and rows without field names and repeated addresses take half the time. A new field goes at the end of
 * its row, or among the rare fields, so that an earlier version can still read the rest.
 */

/** Far above what Signalman writes (core/history/bounded.ts). A small text must not unpack to any size. */
const unpackedBytesMax = 4_194_304;

export function packRollouts(rollouts: readonly PastRollout[]): string {
  return gzipSync(rolloutsAsJson(rollouts)).toString("base64");
}

export function rolloutsAsJson(rollouts: readonly PastRollout[]): string {
  const stems: string[] = [];
  // An address that has the expected end is stored as the place of its beginning among the stems.
  const address = (url: string, end: string) => {
    if (!url.endsWith(end)) return url;
    const stem = url.slice(0, url.length - end.length);
    return stems.includes(stem) ? stems.indexOf(stem) : stems.push(stem) - 1;
  };
  const rows = rollouts.map((rollout, index): Row => {
    const { commit, title, author, commitUrl, compareUrl, outcome, startedMs, endedMs, deployedMs, ...more } = rollout;
    const { pullRequests, changes, takenAway, pushes, lastChange, versions, ...others } = more;
    const rare = { ...others, ...(takenAway.length > 0 && { takenAway: takenAway.map(storedTakenAway) }) };
    const listed = pullRequests.map((it) => {
      return [
        it.number,
        it.title,
        address(it.url, String(it.number)),
        it.mergeCommit === commit ? null : it.mergeCommit,
        it.author,
        it.mergedMs,
      ];
    });
    const addresses = [address(commitUrl, commit), address(compareUrl, `${rollouts[index + 1]?.commit}...${commit}`)];
    const row = [
      commit,
      title,
      author,
      ...addresses,
      outcome,
      startedMs,
      endedMs,
      deployedMs,
      listed,
      changes && changesRow(changes),
    ];
    const pushRow = (it: PastPush) => [it.commit === commit ? null : it.commit, it.title, it.author, address(it.url, it.commit)];
    // The last change is nearly always among the rollout's own landings, and is then stored as its place there.
    const place = landingsOf(rollout).findIndex((it) => isSameValue(it, lastChange));
    const last = place === -1 ? lastChange && [...pushRow(lastChange), lastChange.number] : place;
    return [...row, rare, pushes?.map(pushRow), last, versions?.map((it) => [it.kind, it.name, it.version, ...flagCell(it)])];
  });
  return JSON.stringify([stems, rows, true]);
}

function flagCell({ isSetInValues }: Pick<Version, "isSetInValues">): Row {
  return isSetInValues === true ? [true] : [];
}

function flagIn(cells: Row): Pick<Version, "isSetInValues"> {
  return cells[3] === true ? { isSetInValues: true } : {};
}

function landingsOf({ pullRequests, pushes = [] }: Pick<PastRollout, "pullRequests" | "pushes">): readonly LastChange[] {
  const merged = pullRequests.map(({ number, mergeCommit, title, author = "", url }) => ({
    number,
    commit: mergeCommit,
    title,
    author,
    url,
  }));
  return [...merged, ...pushes];
}

function changesRow({ addedCount, changedCount, removedCount, added, changed, removed }: Changes): Row {
  const bundleRow = ({ name, chartVersion, images, sources, keepsResources, app, places }: BundleChange) => [
    name,
    chartVersion && [chartVersion.before, chartVersion.after],
    sources?.map((it) => [it.name, it.before, it.after]),
    keepsResources,
    images?.map((it) => [it.name, it.before, it.after, ...flagCell(it)]),
    app && [app.name, app.stage],
    ...(places === undefined ? [] : [places]),
  ];
  return [addedCount, changedCount, removedCount, added.map(bundleRow), changed.map(bundleRow), removed.map(bundleRow)];
}

export interface Unpacked {
  readonly rollouts: readonly PastRollout[];
  /** False if an earlier version wrote the history, with errors as Fleet wrote them. */
  readonly errorsRead: boolean;
}

/** Returns no rollouts if the text is not one of `packRollouts`, for example after a manual edit. */
export function unpackRollouts(packed: string): Unpacked {
  return rolloutsOfJson(gunzipped(packed, unpackedBytesMax));
}

export function rolloutsOfJson(json: string): Unpacked {
  try {
    const [stems, all, errorsRead] = row(JSON.parse(json));
    const address = (value: unknown, end: string) => (typeof value === "number" ? text(row(stems)[value]) + end : text(value));
    const rollouts = row(all).map((it, index, rows) =>
      rolloutOf(row(it), { olderCommit: (rows[index + 1] as Row | undefined)?.[0], address }),
    );
    return errorsRead === true ? { rollouts, errorsRead } : { rollouts: rollouts.map(withRereadFailure), errorsRead: false };
  } catch {
    return { rollouts: [], errorsRead: false };
  }
}

function withRereadFailure(rollout: PastRollout): PastRollout {
  const { failure } = rollout;
  if (failure === undefined) return rollout;
  const error = rereadWholeError(failure.error, failure.cause);
  return { ...rollout, failure: { ...failure, cause: rereadSentence(failure.cause), error } };
}

interface Surroundings {
  readonly olderCommit: unknown;
  readonly address: (value: unknown, end: string) => string;
}

function rolloutOf(cells: Row, { olderCommit, address }: Surroundings): PastRollout {
  const commit = text(cells[0]);
  const outcome = outcomes.find((it) => it === cells[5]) ?? refuse();
  const pullRequests = row(cells[9]).map((listed): PastPullRequest => {
    const it = row(listed);
    const number = count(it[0]);
    const url = address(it[2], String(number));
    return {
      number,
      title: text(it[1]),
      url,
      mergeCommit: text(it[3] ?? commit),
      author: optional(it[4], text),
      mergedMs: optional(it[5], count),
    };
  });
  const pushOf = (listed: unknown): PastPush => {
    const it = row(listed);
    const pushed = text(it[0] ?? commit);
    return { commit: pushed, title: text(it[1]), author: text(it[2]), url: address(it[3], pushed) };
  };
  const pushes = optional(cells[12], row)?.map(pushOf);
  const lastChangeOf = (it: unknown) =>
    typeof it === "number" ? landingsOf({ pullRequests, pushes })[it] : { ...pushOf(it), number: optional(row(it)[4], count) };
  const rollout = {
    commit,
    title: text(cells[1]),
    author: text(cells[2]),
    commitUrl: address(cells[3], commit),
    compareUrl: address(cells[4], `${String(olderCommit)}...${commit}`),
    outcome,
    startedMs: count(cells[6]),
    endedMs: optional(cells[7], count),
    deployedMs: optional(cells[8], count),
    pullRequests,
    takenAway: [],
    changes: optional(cells[10], changesOf),
    pushes,
    lastChange: optional(cells[13], lastChangeOf),
    versions: optional(cells[14], row)?.map(versionOf),
  };
  if (Object.keys(cells[11] ?? {}).length === 0) return rollout;
  const { takenAway = [], ...rare } = rareFieldsSchema.parse(cells[11]);
  return { ...rollout, ...rare, takenAway };
}

function versionOf(value: unknown): Version {
  const cells = row(value);
  return {
    kind: versionKinds.find((it) => it === cells[0]) ?? refuse(),
    name: text(cells[1]),
    version: text(cells[2]),
    ...flagIn(cells),
  };
}

function changesOf(value: unknown): Changes {
  const cells = row(value);
  return {
    addedCount: count(cells[0]),
    changedCount: count(cells[1]),
    removedCount: count(cells[2]),
    added: row(cells[3]).map(bundleOf),
    changed: row(cells[4]).map(bundleOf),
    removed: row(cells[5]).map(bundleOf),
  };
}

function bundleOf(value: unknown): BundleChange {
  const cells = row(value);
  const namedSides = (it: unknown) => ({ name: text(row(it)[0]), before: text(row(it)[1]), after: text(row(it)[2]) });
  return {
    name: text(cells[0]),
    chartVersion: optional(cells[1], (it) => ({ before: text(row(it)[0]), after: text(row(it)[1]) })),
    images: optional(cells[4], row)?.map((it) => ({ ...namedSides(it), ...flagIn(row(it)) })),
    sources: optional(cells[2], row)?.map(namedSides),
    keepsResources: cells[3] === true || undefined,
    app: optional(cells[5], (it) => ({ name: text(row(it)[0]), stage: optional(row(it)[1], text) })),
    places: optional(cells[6], (it) => storedPlaces.parse(it)),
  };
}
