import { gzipSync } from "node:zlib";
import { storedPlaces } from "../core/delivery/storage/stored-named-apps.ts";
import { isSameValue } from "../core/fleet/same-record.ts";
import { type Version, versionKinds } from "../core/fleet/version.ts";
import { sanitizeLegacySentence, sanitizeLegacyFullError } from "../core/legacy/error-texts.ts";
import {
  type LastChange,
  type PastPullRequest,
  type PastPush,
  type PastRollout,
  rolloutOutcomes,
} from "../core/history/rollout-history.ts";
import type { BundleChange, RolloutChanges } from "../core/verdict/bundles/bundle-changes.ts";
import { type PackedRow, asCount, gunzipText, readOptional, throwInvalidCell, asRow, asText } from "./packed-cells.ts";
import { rareFieldsSchema, toStoredTakenAway } from "./rollout-history-schema.ts";

/**
 * The text of `spec.rollouts` is the JSON `[urlPrefixes, rows, errorsRead]`, compressed with gzip, in base64. A search for a pull
 * request may read 50,000 rollouts, and rows without field names and repeated URLs take half the time. A new field goes at the
 * end of its row, or among the rare fields, so that an earlier version can still read the rest.
 */

/** Far above what Signalman writes (core/history/trim-history.ts). It protects against a decompression bomb. */
const unpackedBytesMax = 4_194_304;

export function packRollouts(rollouts: readonly PastRollout[]): string {
  return gzipSync(serializeRollouts(rollouts)).toString("base64");
}

export function serializeRollouts(rollouts: readonly PastRollout[]): string {
  const urlPrefixes: string[] = [];
  // A URL that has the expected suffix is stored as the index of its prefix in `urlPrefixes`.
  const packUrl = (url: string, suffix: string) => {
    if (!url.endsWith(suffix)) return url;
    const prefix = url.slice(0, url.length - suffix.length);
    return urlPrefixes.includes(prefix) ? urlPrefixes.indexOf(prefix) : urlPrefixes.push(prefix) - 1;
  };
  const rows = rollouts.map((rollout, index): PackedRow => {
    const { commit, title, author, commitUrl, compareUrl, outcome, startedMs, endedMs, deployedMs, ...rest } = rollout;
    const { pullRequests, changes, takenAway, pushes, lastChange, versions, ...others } = rest;
    const rare = { ...others, ...(takenAway.length > 0 && { takenAway: takenAway.map(toStoredTakenAway) }) };
    const pullRequestRows = pullRequests.map((it) => {
      const mergeCommit = it.mergeCommit === commit ? null : it.mergeCommit;
      return [it.number, it.title, packUrl(it.url, String(it.number)), mergeCommit, it.author, it.mergedMs];
    });
    const urls = [packUrl(commitUrl, commit), packUrl(compareUrl, `${rollouts[index + 1]?.commit}...${commit}`)];
    const changesRow = changes && toChangesRow(changes);
    const row = [commit, title, author, ...urls, outcome, startedMs, endedMs, deployedMs, pullRequestRows, changesRow];
    const toPushRow = (it: PastPush) => [
      it.commit === commit ? null : it.commit,
      it.title,
      it.author,
      packUrl(it.url, it.commit),
    ];
    // The last change is nearly always one of the rollout's own landings, and is then stored as its index among them.
    const landingIndex = listLandings(rollout).findIndex((it) => isSameValue(it, lastChange));
    const last = landingIndex === -1 ? lastChange && [...toPushRow(lastChange), lastChange.number] : landingIndex;
    return [...row, rare, pushes?.map(toPushRow), last, versions?.map((it) => [it.kind, it.name, it.version, ...toFlagCell(it)])];
  });
  return JSON.stringify([urlPrefixes, rows, true]);
}

function toFlagCell({ isSetInValues }: Pick<Version, "isSetInValues">): PackedRow {
  return isSetInValues === true ? [true] : [];
}

function readFlag(cells: PackedRow): Pick<Version, "isSetInValues"> {
  return cells[3] === true ? { isSetInValues: true } : {};
}

function listLandings({ pullRequests, pushes = [] }: Pick<PastRollout, "pullRequests" | "pushes">): readonly LastChange[] {
  const merged = pullRequests.map(({ number, mergeCommit, title, author = "", url }) => ({
    number,
    commit: mergeCommit,
    title,
    author,
    url,
  }));
  return [...merged, ...pushes];
}

function toChangesRow({ addedCount, changedCount, removedCount, added, changed, removed }: RolloutChanges): PackedRow {
  const toBundleRow = ({ name, chartVersion, images, sources, keepsResources, app, places }: BundleChange) => [
    name,
    chartVersion && [chartVersion.before, chartVersion.after],
    sources?.map((it) => [it.name, it.before, it.after]),
    keepsResources,
    images?.map((it) => [it.name, it.before, it.after, ...toFlagCell(it)]),
    app && [app.name, app.stage],
    ...(places === undefined ? [] : [places]),
  ];
  return [addedCount, changedCount, removedCount, added.map(toBundleRow), changed.map(toBundleRow), removed.map(toBundleRow)];
}

export interface UnpackedRollouts {
  readonly rollouts: readonly PastRollout[];
  /** False if an earlier version wrote the history, with Fleet's raw errors. */
  readonly errorsRead: boolean;
}

/** Returns no rollouts if the text was not produced by `packRollouts`, for example after a manual edit. */
export function unpackRollouts(packed: string): UnpackedRollouts {
  return deserializeRollouts(gunzipText(packed, unpackedBytesMax));
}

export function deserializeRollouts(json: string): UnpackedRollouts {
  try {
    const [urlPrefixes, all, errorsRead] = asRow(JSON.parse(json));
    const unpackUrl = (value: unknown, suffix: string) =>
      typeof value === "number" ? asText(asRow(urlPrefixes)[value]) + suffix : asText(value);
    const rollouts = asRow(all).map((it, index, rows) =>
      readRollout(asRow(it), { olderCommit: (rows[index + 1] as PackedRow | undefined)?.[0], unpackUrl }),
    );
    return errorsRead === true ? { rollouts, errorsRead } : { rollouts: rollouts.map(upgradeLegacyFailure), errorsRead: false };
  } catch {
    return { rollouts: [], errorsRead: false };
  }
}

function upgradeLegacyFailure(rollout: PastRollout): PastRollout {
  const { failure } = rollout;
  if (failure === undefined) return rollout;
  const error = sanitizeLegacyFullError(failure.error, failure.cause);
  return { ...rollout, failure: { ...failure, cause: sanitizeLegacySentence(failure.cause), error } };
}

interface RowContext {
  readonly olderCommit: unknown;
  readonly unpackUrl: (value: unknown, suffix: string) => string;
}

/** The indexes of the cells follow the order in which `serializeRollouts` writes them. */
function readRollout(cells: PackedRow, { olderCommit, unpackUrl }: RowContext): PastRollout {
  const commit = asText(cells[0]);
  const outcome = rolloutOutcomes.find((it) => it === cells[5]) ?? throwInvalidCell();
  const pullRequests = asRow(cells[9]).map((listed): PastPullRequest => {
    const it = asRow(listed);
    const number = asCount(it[0]);
    const url = unpackUrl(it[2], String(number));
    return {
      number,
      title: asText(it[1]),
      url,
      mergeCommit: asText(it[3] ?? commit),
      author: readOptional(it[4], asText),
      mergedMs: readOptional(it[5], asCount),
    };
  });
  const readPush = (listed: unknown): PastPush => {
    const it = asRow(listed);
    const pushed = asText(it[0] ?? commit);
    return { commit: pushed, title: asText(it[1]), author: asText(it[2]), url: unpackUrl(it[3], pushed) };
  };
  const pushes = readOptional(cells[12], asRow)?.map(readPush);
  const readLastChange = (it: unknown) =>
    typeof it === "number"
      ? listLandings({ pullRequests, pushes })[it]
      : { ...readPush(it), number: readOptional(asRow(it)[4], asCount) };
  const rollout = {
    commit,
    title: asText(cells[1]),
    author: asText(cells[2]),
    commitUrl: unpackUrl(cells[3], commit),
    compareUrl: unpackUrl(cells[4], `${String(olderCommit)}...${commit}`),
    outcome,
    startedMs: asCount(cells[6]),
    endedMs: readOptional(cells[7], asCount),
    deployedMs: readOptional(cells[8], asCount),
    pullRequests,
    takenAway: [],
    changes: readOptional(cells[10], readChanges),
    pushes,
    lastChange: readOptional(cells[13], readLastChange),
    versions: readOptional(cells[14], asRow)?.map(readVersion),
  };
  if (Object.keys(cells[11] ?? {}).length === 0) return rollout;
  const { takenAway = [], ...rare } = rareFieldsSchema.parse(cells[11]);
  return { ...rollout, ...rare, takenAway };
}

function readVersion(value: unknown): Version {
  const cells = asRow(value);
  return {
    kind: versionKinds.find((it) => it === cells[0]) ?? throwInvalidCell(),
    name: asText(cells[1]),
    version: asText(cells[2]),
    ...readFlag(cells),
  };
}

function readChanges(value: unknown): RolloutChanges {
  const cells = asRow(value);
  return {
    addedCount: asCount(cells[0]),
    changedCount: asCount(cells[1]),
    removedCount: asCount(cells[2]),
    added: asRow(cells[3]).map(readBundleChange),
    changed: asRow(cells[4]).map(readBundleChange),
    removed: asRow(cells[5]).map(readBundleChange),
  };
}

function readBundleChange(value: unknown): BundleChange {
  const cells = asRow(value);
  const readNamedChange = (it: unknown) => ({
    name: asText(asRow(it)[0]),
    before: asText(asRow(it)[1]),
    after: asText(asRow(it)[2]),
  });
  return {
    name: asText(cells[0]),
    chartVersion: readOptional(cells[1], (it) => ({ before: asText(asRow(it)[0]), after: asText(asRow(it)[1]) })),
    images: readOptional(cells[4], asRow)?.map((it) => ({ ...readNamedChange(it), ...readFlag(asRow(it)) })),
    sources: readOptional(cells[2], asRow)?.map(readNamedChange),
    keepsResources: cells[3] === true || undefined,
    app: readOptional(cells[5], (it) => ({ name: asText(asRow(it)[0]), stage: readOptional(asRow(it)[1], asText) })),
    places: readOptional(cells[6], (it) => storedPlaces.parse(it)),
  };
}
