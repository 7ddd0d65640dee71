import { unparkStreams } from "../delivery/sending/unpark.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";
import { limits } from "../limits.ts";
import { getFamilyName } from "../notification/resolving/chains.ts";
import { getFinalNames } from "../notification/resolving/final-destinations.ts";
import { findSelectingNotifications } from "../notification/resolving/find-selecting.ts";
import { isPlatformNamespace } from "../notification/resolving/repository-policy.ts";
import { resolveRules } from "../notification/resolving/resolve.ts";
import { selectEffectiveSpecs, readSpecCandidates, splitByValidity } from "../notification/resolving/spec-in-effect.ts";
import { type NotificationIdentity, listRuleNotifications } from "../notification/rule.ts";
import type { Notification } from "../notification/schema/notification.ts";
import { scheduleClusterCheck } from "../state/cluster-watch.ts";
import type { CoreState } from "../state/core-state.ts";
import { getNotificationKey } from "../state/notification-set.ts";
import { findContextOwners } from "./context-owners.ts";
import { backfillAlertedReceivers } from "./previous-receivers.ts";
import { updateGitAccounts, hasGitAccount } from "./git-accounts.ts";

/** A Notification or ClusterNotification as the user wrote it, or its removal. */
export type NotificationChange =
  | { readonly kind: "put"; readonly object: unknown }
  | { readonly kind: "remove"; readonly notification: NotificationIdentity };

/**
 * Records a change for `applyNotificationChanges`, which applies all changes of a step together. A recreated Notification
 * inherits nothing.
 */
export function recordNotificationChange(state: CoreState, change: NotificationChange, now: number): void {
  const { byKey, edited } = state.notifications;
  const getCachedSpec = (identity: NotificationIdentity) => {
    // The earlier of two edits may be the last valid spec.
    if (edited.has(getNotificationKey(identity))) applyNotificationChanges(state, now);
    return byKey.get(getNotificationKey(identity))?.lastValid ?? null;
  };
  const candidates = change.kind === "put" ? readSpecCandidates(change.object, getCachedSpec) : { identity: change.notification };
  if (candidates.identity.name === "") return;
  const key = getNotificationKey(candidates.identity);
  edited.set(key, candidates.identity);
  // Only a removal has no uid.
  if (!("uid" in candidates)) return void byKey.delete(key);
  const before = byKey.get(key);
  const { reported = "", lastSentMs = 0 } = before?.uid === candidates.uid ? before : {};
  byKey.set(key, { ...candidates, notification: null, lastValid: null, problems: [], reported, lastSentMs });
}

/**
 * Resolves the rules again, and unparks the streams of the edited Notifications. No message is sent until its GitRepo is
 * reevaluated, because the stream has the old rule until then. `isComplete` means that all Notifications have been read.
 * Only then can an edit be validated against the Notifications that it overrides.
 */
export function applyNotificationChanges(state: CoreState, now: number, isComplete = state.isSynced): void {
  const { notifications, repositoryPolicy: policy, isOwnHost, ownHostUrls, boardUrl, installation, gitCaches } = state;
  const { byKey, edited, workspaces, ruleCache, resolution: previousResolution } = notifications;
  if (state.isSynced && edited.size > 0) backfillAlertedReceivers(state, now);
  for (const it of selectEffectiveSpecs([...byKey.values()], { isComplete })) {
    // An edit that has taken effect is final, as after a restart: a later change to another Notification does not restore the
    // previous spec.
    byKey.set(getNotificationKey(it.identity), isComplete && it.problems.length === 0 ? { ...it, previous: it.current } : it);
  }
  const { valid, invalid } = splitByValidity([...byKey.values()]);
  const access = {
    policy,
    isOwnHost,
    ownUrls: ownHostUrls,
    boardUrl,
    installation,
    isWorkspace: (it: string) => workspaces.has(it),
  };
  notifications.resolution = resolveRules(valid, { ...access, ruleCache }, invalid);
  const tenantsBefore = gitCaches.tenants.join();
  updateGitAccounts(state, { valid, changed: [...edited.keys()].flatMap((it) => byKey.get(it)?.notification ?? []) }, now);
  const before = previousResolution.levels;
  const after = notifications.resolution.levels;
  const changed = findDifferences(new Set(before.all), new Set(after.all));
  // A new namespace, a final gate and an account also affect GitRepos that the Notification does not select: the first two
  // reserve contexts, and an account reads the git history.
  const affectsAllGitRepos = (it: Notification) => getFinalNames(it.spec).size > 0 || hasGitAccount(it);
  const haveNamespacesChanged = findDifferences(before.namespaces, after.namespaces).some((it) => !workspaces.has(it));
  const haveTenantsChanged = tenantsBefore !== gitCaches.tenants.join();
  if (haveNamespacesChanged || haveTenantsChanged || changed.some(affectsAllGitRepos)) invalidateAllRules(state);
  else invalidateSelectedRules(state, changed);
  unparkEdited(state, now);
  edited.clear();
}

function findDifferences<Item>(one: ReadonlySet<Item>, other: ReadonlySet<Item>): readonly Item[] {
  return [...one, ...other].filter((it) => one.has(it) !== other.has(it));
}

/** Call this once all Notifications have been read. */
export function completeNotifications(state: CoreState, now: number): void {
  applyNotificationChanges(state, now, true);
  invalidateAllRules(state);
  // This step is already slow, so the first status update is postponed.
  if (state.notifications.byKey.size > limits.firstReportsMax) state.reportAtMs = now + limits.firstReportsPauseMs;
}

/** Records a namespace that has a Cluster or a GitRepo. Status contexts that contain the namespace are then reserved for it. */
export function recordWorkspace(state: CoreState, namespace: string): void {
  const { workspaces } = state.notifications;
  if (workspaces.has(namespace) || isPlatformNamespace(namespace)) return;
  workspaces.add(namespace);
  if (state.isSynced) invalidateAllRules(state);
}

function invalidateAllRules(state: CoreState): void {
  state.notifications.ruleCache.clear();
  state.notifications.contextOwners.clear();
  state.delivery.undecided.clear();
  state.targetMatcher.clear();
  state.stageResolvers.clear();
  state.checksAllForOrphans = true;
  scheduleClusterCheck(state);
  for (const { uid } of state.inventory.gitRepos()) state.toEvaluate.add(uid);
}

/** Schedules a new verdict for the GitRepos that these Notifications select, and for their competitors for a context. */
function invalidateSelectedRules(state: CoreState, levels: readonly Notification[]): void {
  const { notifications, inventory, delivery, toEvaluate } = state;
  const isSelected = (it: Parameters<typeof findSelectingNotifications>[1]) => findSelectingNotifications(levels, it).length > 0;
  for (const [key, { gitRepo }] of notifications.ruleCache) if (isSelected(gitRepo)) notifications.ruleCache.delete(key);
  const selected = [...inventory.gitRepos()].filter(isSelected);
  const elsewhere = state.gitReposElsewhere.all().filter(isSelected);
  for (const { uid } of selected) {
    state.stageResolvers.invalidate(uid);
    toEvaluate.add(uid);
  }
  for (const repository of new Set([...selected, ...elsewhere].map((it) => parseRepositoryKey(it.repo)))) {
    const before = notifications.contextOwners.get(repository);
    const after = findContextOwners(state, repository);
    notifications.contextOwners.set(repository, after);
    // Only contested contexts have an entry. `before` is undefined if the owners were not cached.
    const mayBeContested = before === undefined || before.size > 0 || after.size > 0;
    if (mayBeContested) for (const { uid } of state.gitRepos.findByRepository(repository)) toEvaluate.add(uid);
  }
  // A Notification with the same name as a ClusterNotification shows the ClusterNotification's problems, even for GitRepos that
  // it does not select.
  const hasClusterWideName = ({ name }: NotificationIdentity) =>
    notifications.byKey.has(getNotificationKey({ kind: "ClusterNotification", namespace: "", name }));
  const namespaces = new Set([...notifications.edited.values()].filter(hasClusterWideName).map((it) => it.namespace));
  for (const uid of [...notifications.conflicts.keys(), ...notifications.warnings.keys()])
    if (namespaces.has(inventory.view(uid)?.gitRepo.namespace ?? "")) toEvaluate.add(uid);
  for (const [key, { identity }] of delivery.undecided) {
    const gitRepo = inventory.gitRepo(identity.gitRepoNamespace, identity.gitRepoName);
    if (gitRepo === null || isSelected(gitRepo)) delivery.undecided.delete(key);
  }
  state.checksAllForOrphans = true;
  scheduleClusterCheck(state);
}

/** Unparks the streams of the edited Notifications' families, and those whose last rule came from an edited one. */
function unparkEdited({ notifications: { byKey, edited }, delivery }: CoreState, now: number): void {
  const families = new Set(
    [...edited].map(([key, identity]) => {
      const notification = byKey.get(key)?.notification;
      return getNotificationKey({ ...identity, name: notification ? getFamilyName(notification) : identity.name });
    }),
  );
  const isAffected = ({ identity: { notification, gitRepoNamespace: namespace }, rule }: StreamState) =>
    families.has(getNotificationKey(notification)) ||
    families.has(getNotificationKey({ kind: "Notification", namespace, name: notification.name })) ||
    (rule !== null && listRuleNotifications(rule).some((it) => edited.has(getNotificationKey(it))));
  unparkStreams(delivery, isAffected, now);
}
