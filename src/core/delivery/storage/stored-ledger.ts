import { z } from "zod";
import type { CommentRow } from "../../message/comment/comment-row.ts";
import type { Message } from "../../message/message.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { fileLocations } from "../../pull-requests/folders.ts";
import type { Entry, EntryDetails, PendingMatch } from "../../pull-requests/entry.ts";
import { entryStatuses } from "../../pull-requests/entry-state.ts";
import { type Ledger, emptyLedger, isEntrySuccessful } from "../../pull-requests/ledger.ts";
import { lossKinds, markTraceUnknown } from "../../pull-requests/trace.ts";
import type { ValueTags } from "../../pull-requests/value-tags.ts";
import type { BundleFacts } from "../../verdict/bundles/facts.ts";
import { podFailureKinds } from "../../verdict/rollout.ts";
import { isDeployedEvent } from "../stream/event-meaning.ts";
import { applyBundleDiff } from "../stream/last-run.ts";
import { getMessagePosition } from "../stream/receiver-position.ts";
import { deflateJson, inflateJson } from "../../fleet/deflate-json.ts";
import { diffBundles, packBundles, packedBundles, plainBundlesMax } from "./stored-bundles.ts";
import { mapFieldNames, type Renamed } from "./field-names.ts";
import { entryStateNames, storedEntryState, storedReason } from "./stored-pull-request.ts";
import { storedChanges } from "./stored-rollout.ts";
import { storedNamedApps, storedBundlePart, storedPlaces } from "./stored-named-apps.ts";
import { storedVersion } from "../../fleet/stored-version.ts";

const [text, number] = [z.string(), z.number()];

const ledgerNames = mapFieldNames({ hasHadSeveralBundles: "isDivided", truncatedFolders: "cutFolders" });
const entryNames = mapFieldNames({
  ranges: "spans",
  unhealthyBundles: "troubled",
  location: "place",
  isEvaluatedInGroup: "isJudgedInGroup",
  introducedBy: "cameWith",
  lastPresentIn: "leftWith",
  firstSuccess: "ran",
  isFilteredOut: "isLeftOut",
});

/**
 * An entry is stored without its nesting. Its carrier, the promotion or backport that brought it, is stored by name: as
 * `copiedAs` for a cherry-pick, and otherwise as `carrier`.
 */
type FlatField =
  | Exclude<keyof Renamed<Entry, typeof entryNames.table>, "pendingMatch" | "details" | "pullRequest">
  | keyof PendingMatch
  | keyof EntryDetails
  | "copiedAs";

/** The fields in which an entry differs from `createDefaultEntry`. null represents an absent field. */
const nonDefaultFields = z.object({
  content: z.enum(["whole", "partial", "undone", "unknown"]).optional(),
  unknownReason: storedReason,
  changedBy: text.optional(),
  loss: z.enum(lossKinds).optional(),
  spans: text.optional(),
  folders: z.array(text).optional(),
  files: z.array(text).optional(),
  appliedTo: z.array(text).optional(),
  movedOut: z.array(z.object({ from: text, to: text })).optional(),
  bundles: z.array(text).optional(),
  places: z.record(text, storedPlaces).optional(),
  isShared: z.literal(true).optional(),
  changes: storedChanges.optional(),
  apps: storedNamedApps.optional(),
  troubled: z.array(z.object({ name: text, cluster: text, resourceCount: number, formerDigest: text.optional() })).optional(),
  cause: z.object({ text, podFault: z.enum(podFailureKinds).optional() }).optional(),
  carrier: text.optional(),
  copiedAs: text.optional(),
  place: z.enum(fileLocations).optional(),
  impact: z.enum(["own", "none"]).nullish(),
  isJudgedInGroup: z.literal(true).optional(),
  cameWith: text.optional(),
  leftWith: text.optional(),
  ran: z.object({ version: number, ms: number }).nullish(),
  outage: z.object({ untilMs: number }).optional(),
  isLeftOut: z.literal(true).optional(),
  state: storedEntryState.partial().optional(),
} satisfies Record<Exclude<FlatField, "number" | "commit" | "version" | "hashes">, z.ZodType>);

/**
 * An entry is stored as a tuple (`createDefaultEntry` names its elements). A Delivery holds up to a few hundred entries, and
 * their field names would be longer than the values.
 */
const storedEntry = z.tuple([number, text, z.enum(entryStatuses), number, number, number, text, nonDefaultFields]);
type StoredEntry = z.infer<typeof storedEntry>;

const tagged = { optionIds: z.array(text), tags: z.array(storedVersion) };
const bundleTags = z.array(z.object({ name: text, ...tagged, parts: z.array(storedBundlePart.extend(tagged)).optional() }));
const placedTags = z.array(storedVersion.extend({ folder: text.optional(), file: text.optional() }));
const valueTags = z.object({
  before: bundleTags,
  edits: z.object({ removed: placedTags, added: placedTags, others: z.enum(["none", "harmless", "unclear"]) }),
  ran: bundleTags.optional(),
} satisfies Record<keyof ValueTags, z.ZodType>);

export const storedLedger = z.object({
  commit: text,
  runs: text,
  lastChange: text,
  version: number,
  gapVersion: number.optional(),
  isResumed: z.literal(true).optional(),
  isDivided: z.literal(true).optional(),
  cutFolders: z.array(text).optional(),
  entries: text.transform((it) => (it === "" ? [] : inflateJson(it))).pipe(z.array(storedEntry)),
  tags: valueTags.optional(),
  packedTags: text.transform(inflateJson).pipe(valueTags).optional(),
  /** The bundles that differ from the last success (`diffBundles`); null if the ledger's bundles are not known. */
  bundles: packedBundles.nullish(),
} satisfies Record<keyof Renamed<Ledger, typeof ledgerNames.table> | "packedTags", z.ZodType>);

/** Enough for the tags of some 1,500 bundles. A longer text is not stored, so a restart loses the tags. */
const packedTagsMax = 49_152;

/** Caches, because every save serializes each stream of a Delivery, and most ledgers and entries have not changed. */
const packedEntriesCache = new WeakMap<Ledger["entries"], string>();
const storedEntryCache = new WeakMap<Entry, unknown>();

/** Serializes a ledger. `ran` has the bundles of the stream's last success, which are not stored twice. */
export function storeLedger(ledger: Ledger, ran?: readonly BundleFacts[]): unknown {
  const entries = packedEntriesCache.get(ledger.entries) ?? packEntries(ledger.entries);
  packedEntriesCache.set(ledger.entries, entries);
  return { ...ledgerNames.store(ledger), entries, ...packTags(ledger), bundles: storeBundles(ledger, ran) };
}

/** The fields that replace `tags` if it has many bundles. */
function packTags({ tags }: Ledger): object {
  if (tags === undefined || (tags.ran ?? tags.before).length <= plainBundlesMax) return {};
  const packed = deflateJson(tags);
  return { tags: undefined, packedTags: packed.length <= packedTagsMax ? packed : undefined };
}

/**
 * The stored form of the ledger's bundles. `restoreLedger` reads a text as the packed difference from `ran`, undefined as "the
 * same as `ran`", and null as "not known".
 */
function storeBundles({ bundles, entries }: Ledger, ran: readonly BundleFacts[] | undefined): string | null | undefined {
  const [sameAsRan, notKnown] = [undefined, null];
  // A ledger that has no bundles and no entries may begin with those of `ran`.
  if (bundles === undefined) return ran === undefined || entries.length === 0 ? sameAsRan : notKnown;
  // A difference is useless if `ran` itself is too large to be stored.
  const isBaseStored = ran === undefined || ran.length <= plainBundlesMax || packBundles(ran) !== undefined;
  const difference = diffBundles(ran, bundles);
  if (difference.length === 0) return sameAsRan;
  return isBaseStored ? (packBundles(difference) ?? notKnown) : notKnown;
}

/**
 * Compresses the entries to less than half their size. They make up two thirds of an old stream, and every write includes them.
 */
function packEntries(entries: readonly Entry[]): string {
  if (entries.length === 0) return "";
  return deflateJson(entries.map((it) => storedEntryCache.get(it) ?? storeEntry(it)));
}

export function restoreLedger(
  { packedTags, bundles, ...ledger }: z.infer<typeof storedLedger>,
  ran?: readonly BundleFacts[],
): Ledger {
  return {
    ...ledgerNames.restore(ledger),
    entries: ledger.entries.map(restoreEntry),
    ...(packedTags && { tags: packedTags }),
    ...(bundles !== null && { bundles: applyBundleDiff(ran, bundles) }),
  };
}

/**
 * An entry with the default values, which are not stored. Most entries changed the GitRepo's own files, and reached their state
 * with their own commit, on every cluster.
 */
function createDefaultEntry([number, commit, status, version, ms, total, hashes]: StoredEntry): Entry {
  const state = { status, commit, ms, ready: total, total };
  const firstSuccess = isEntrySuccessful(state) ? { version, ms } : undefined;
  return {
    number,
    commit,
    version,
    hashes,
    content: "whole",
    location: "inside",
    impact: "own",
    introducedBy: commit,
    firstSuccess,
    state,
    details: {},
  };
}

function storeEntry(entry: Entry): unknown {
  const { state } = entry;
  const base: StoredEntry = [entry.number, entry.commit, state.status, entry.version, state.ms, state.total, entry.hashes, {}];
  const defaults = createDefaultEntry(base);
  const stateDiff = entryStateNames.store(diffFields(state, defaults.state));
  const tuple = [
    ...base.slice(0, -1),
    {
      ...entryNames.store(diffFields(flattenEntry(entry), flattenEntry(defaults))),
      ...(Object.keys(stateDiff).length > 0 && { state: stateDiff }),
    },
  ];
  storedEntryCache.set(entry, tuple);
  return tuple;
}

function flattenEntry({ pullRequest: _pullRequest, state: _state, carrier, pendingMatch, details, ...fields }: Entry): object {
  return { ...fields, ...pendingMatch, ...details, [carrier?.isCopy ? "copiedAs" : "carrier"]: carrier?.name };
}

function restoreEntry(tuple: StoredEntry): Entry {
  const defaults = createDefaultEntry(tuple);
  const nonDefaults = tuple[7];
  const stored = entryNames.restore(nonDefaults);
  const { impact = defaults.impact, firstSuccess = defaults.firstSuccess, state, copiedAs, carrier = copiedAs, ...flat } = stored;
  const { folders, files, appliedTo, changes, apps, cause, movedOut, ...fields } = flat;
  return {
    ...defaults,
    ...fields,
    carrier: carrier === undefined ? undefined : { name: carrier, isCopy: copiedAs !== undefined },
    pendingMatch: folders && { folders, files, appliedTo },
    details: { changes, apps, cause, movedOut } satisfies Record<keyof EntryDetails, unknown>,
    impact: impact ?? undefined,
    firstSuccess: firstSuccess ?? undefined,
    state: { ...defaults.state, ...entryStateNames.restore(state ?? {}) },
  } as Entry;
}

/** The fields of `value` that differ from `defaults`. A field that only `defaults` has becomes null. */
function diffFields(value: object, defaults: object): object {
  const fields = new Map<string, unknown>(Object.entries(value));
  const defaultFields = new Map<string, unknown>(Object.entries(defaults));
  const keys = [...new Set([...fields.keys(), ...defaultFields.keys()])];
  const differing = keys.filter((it) => !isSameValue(fields.get(it), defaultFields.get(it)));
  return Object.fromEntries(differing.map((it) => [it, fields.get(it) ?? null]));
}

/** The fields that an earlier version of Signalman stored instead of a ledger. */
interface LegacyLedgerFields {
  readonly deployedCommit: string;
  /**
   * For each cluster that was missing from successes, the last commit reported before that. The cluster that has been missing
   * longest comes first.
   */
  readonly missed: readonly { readonly after: string }[];
  readonly queue: readonly Message[];
  readonly deployedRow: CommentRow | null;
  /** The pull requests for which a change was reported. The list does not record which of them ran. */
  readonly touched: readonly number[];
}

/**
 * Builds a ledger from an earlier version's fields. It begins at the last success, so that pull requests are found again if they
 * have no outcome yet or a cluster has missed them. Queued successes get the version 1, and reported entries get 0.
 */
export function buildLegacyLedger({ deployedCommit: deployed, missed, queue, deployedRow, touched }: LegacyLedgerFields): Ledger {
  const { commit: rowCommit = deployed, updatedMs: ms = 0, total = 0, ready = 0, owners = [] } = deployedRow ?? {};
  const withUnknownTrace = (entry: Entry): Entry => ({ ...entry, ...markTraceUnknown(entry, undefined) });
  const reported = touched.map((number) => {
    const entry = createDefaultEntry([number, "", owners.includes(number) ? "deployed" : "unconfirmed", 0, ms, total, "", {}]);
    return withUnknownTrace({ ...entry, state: { ...entry.state, commit: deployedRow?.rolledBackTo || rowCommit, ready } });
  });
  const successes = queue.filter((it) => isDeployedEvent(it.event));
  const waiting = successes.flatMap(({ event, commit, pullRequests, createdMs, rollout }) =>
    (event === "GitRepoReady" ? pullRequests : []).map((it) => {
      const entry = createDefaultEntry([it.number, it.mergeCommit, "deployed", 1, createdMs, rollout.clusters.total, "", {}]);
      return withUnknownTrace({ ...entry, state: { ...entry.state, commit } });
    }),
  );
  const last = successes.at(-1);
  const commit = last === undefined ? missed[0]?.after || deployed : getMessagePosition(last).commit;
  return {
    ...emptyLedger,
    commit,
    runs: commit,
    isResumed: true,
    entries: [...new Map([...reported, ...waiting].map((it) => [it.number, it])).values()],
  };
}
