import { unpark } from "../delivery/sending/unpark.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import { repositoryKeyOf } from "../git/parse-repository.ts";
import { limits } from "../limits.ts";
import { familyNameOf } from "../notification/resolving/chains.ts";
import { finalNamesOf } from "../notification/resolving/final-destinations.ts";
import { findSelecting } from "../notification/resolving/find-selecting.ts";
import { isPlatformNamespace } from "../notification/resolving/repository-policy.ts";
import { resolveRules } from "../notification/resolving/resolve.ts";
import { chooseSpecs, readCandidates, splitByValidity } from "../notification/resolving/spec-in-effect.ts";
import { type NotificationIdentity, notificationsOf } from "../notification/rule.ts";
import type { Notification } from "../notification/schema/notification.ts";
import { touchClusters } from "../state/cluster-watch.ts";
import type { CoreState } from "../state/core-state.ts";
import { keyOf } from "../state/notification-set.ts";
import { findContextOwners } from "./context-owners.ts";
import { assumeAlerted } from "./former-receivers.ts";
import { followAccounts, namesAccount } from "./git-accounts.ts";

/** A Notification or ClusterNotification as the user wrote it, or its removal. */
export type NotificationChange =
  | { readonly kind: "put"; readonly object: unknown }
  | { readonly kind: "remove"; readonly notification: NotificationIdentity };

/** Records a change for `applyChanges`, which takes all changes of a step together. A Notification that was created again inherits nothing. */
export function changeNotification(state: CoreState, change: NotificationChange, now: number): void {
  const { known, edited } = state.notifications;
  const rememberedOf = (identity: NotificationIdentity) => {
    // The earlier of two edits may be the last valid spec.
    if (edited.has(keyOf(identity))) applyChanges(state, now);
    return known.get(keyOf(identity))?.lastValid ?? null;
  };
  const read = change.kind === "put" ? readCandidates(change.object, rememberedOf) : { identity: change.notification };
  if (read.identity.name === "") return;
  const key = keyOf(read.identity);
  edited.set(key, read.identity);
  if (!("uid" in read)) return void known.delete(key);
  const before = known.get(key);
  const { reported = "", lastSentMs = 0 } = before?.uid === read.uid ? before : {};
  known.set(key, { ...read, notification: null, lastValid: null, problems: [], reported, lastSentMs });
}

/**
 * Resolves the rules again, and unparks the streams of the edited Notifications. No message is sent until its GitRepo is judged
 * again, because the stream has the old rule until then. Only if `isComplete` can an edit be checked against the other levels.
 */
export function applyChanges(state: CoreState, now: number, isComplete = state.isSynced): void {
  const { notifications, repositoryPolicy: policy, isOwnHost, ownSite, boardUrl, installation, knownGit } = state;
  const { known, edited, workspaces, knownRules, resolution: former } = notifications;
  if (state.isSynced && edited.size > 0) assumeAlerted(state, now);
  for (const it of chooseSpecs([...known.values()], { isComplete })) {
    // An edit that has taken effect is final, as after a restart: a later change of another does not bring the previous spec back.
    known.set(keyOf(it.identity), isComplete && it.problems.length === 0 ? { ...it, previous: it.current } : it);
  }
  const { valid, invalid } = splitByValidity([...known.values()]);
  const access = { policy, isOwnHost, ownSite, boardUrl, installation, isWorkspace: (it: string) => workspaces.has(it) };
  notifications.resolution = resolveRules(valid, { ...access, knownRules }, invalid);
  const tenants = knownGit.tenants.join();
  followAccounts(state, { valid, changed: [...edited.keys()].flatMap((it) => known.get(it)?.notification ?? []) }, now);
  const [before, after] = [former.levels, notifications.resolution.levels];
  const changed = findDifferences(new Set(before.all), new Set(after.all));
  // A new namespace or a final gate reserves contexts, and an account reads the git history, also for GitRepos that it does not select.
  const isFarReaching = (it: Notification) => finalNamesOf(it.spec).size > 0 || namesAccount(it);
  const hasOtherNamespaces = findDifferences(before.namespaces, after.namespaces).some((it) => !workspaces.has(it));
  if (hasOtherNamespaces || tenants !== knownGit.tenants.join() || changed.some(isFarReaching)) forgetAllRules(state);
  else forgetRulesOf(state, changed);
  unparkEdited(state, now);
  edited.clear();
}

function findDifferences<Item>(one: ReadonlySet<Item>, other: ReadonlySet<Item>): readonly Item[] {
  return [...one, ...other].filter((it) => one.has(it) !== other.has(it));
}

/** Call it when all Notifications are read. */
export function completeNotifications(state: CoreState, now: number): void {
  applyChanges(state, now, true);
  forgetAllRules(state);
  // This step is long enough without the first report.
  if (state.notifications.known.size > limits.firstReportsMax) state.reportAtMs = now + limits.firstReportsPauseMs;
}

/** Notes a namespace that has a Cluster or a GitRepo. Status contexts that name the namespace are then reserved for it. */
export function noteWorkspace(state: CoreState, namespace: string): void {
  const { workspaces } = state.notifications;
  if (workspaces.has(namespace) || isPlatformNamespace(namespace)) return;
  workspaces.add(namespace);
  if (state.isSynced) forgetAllRules(state);
}

function forgetAllRules(state: CoreState): void {
  state.notifications.knownRules.clear();
  state.notifications.contextOwners.clear();
  state.delivery.undecided.clear();
  state.clusterClaims.forget();
  state.stagings.forget();
  state.checksAllForOrphans = true;
  touchClusters(state);
  for (const { uid } of state.inventory.gitRepos()) state.toJudge.add(uid);
}

/** Schedules a new verdict for the GitRepos that these levels select, and for those that compete with them for a context. */
function forgetRulesOf(state: CoreState, levels: readonly Notification[]): void {
  const { notifications, inventory, delivery, toJudge } = state;
  const isSelected = (it: Parameters<typeof findSelecting>[1]) => findSelecting(levels, it).length > 0;
  for (const [key, { gitRepo }] of notifications.knownRules) if (isSelected(gitRepo)) notifications.knownRules.delete(key);
  const selected = [...inventory.gitRepos()].filter(isSelected);
  const elsewhere = state.gitReposElsewhere.all().filter(isSelected);
  for (const { uid } of selected) {
    state.stagings.forgetGitRepo(uid);
    toJudge.add(uid);
  }
  for (const repository of new Set([...selected, ...elsewhere].map((it) => repositoryKeyOf(it.repo)))) {
    const [before, after] = [notifications.contextOwners.get(repository), findContextOwners(state, repository)];
    notifications.contextOwners.set(repository, after);
    if (before?.size !== 0 || after.size > 0) for (const { uid } of state.gitRepos.of(repository)) toJudge.add(uid);
  }
  // A Notification with the name of a ClusterNotification shows that one's problems, also for GitRepos that it does not select.
  const isNamesake = ({ name }: NotificationIdentity) =>
    notifications.known.has(keyOf({ kind: "ClusterNotification", namespace: "", name }));
  const namespaces = new Set([...notifications.edited.values()].filter(isNamesake).map((it) => it.namespace));
  for (const uid of [...notifications.conflicts.keys(), ...notifications.warnings.keys()])
    if (namespaces.has(inventory.view(uid)?.gitRepo.namespace ?? "")) toJudge.add(uid);
  for (const [key, { identity }] of delivery.undecided) {
    const gitRepo = inventory.gitRepo(identity.gitRepoNamespace, identity.gitRepoName);
    if (gitRepo === null || isSelected(gitRepo)) delivery.undecided.delete(key);
  }
  state.checksAllForOrphans = true;
  touchClusters(state);
}

/** Unparks the streams of the edited Notifications' families, and those whose last rule has an edited level. */
function unparkEdited({ notifications: { known, edited }, delivery }: CoreState, now: number): void {
  const families = new Set(
    [...edited].map(([key, identity]) => {
      const notification = known.get(key)?.notification;
      return keyOf({ ...identity, name: notification ? familyNameOf(notification) : identity.name });
    }),
  );
  const isConcerned = ({ identity: { notification, gitRepoNamespace: namespace }, rule }: StreamState) =>
    families.has(keyOf(notification)) ||
    families.has(keyOf({ kind: "Notification", namespace, name: notification.name })) ||
    (rule !== null && notificationsOf(rule).some((it) => edited.has(keyOf(it))));
  unpark(delivery, isConcerned, now);
}
