import type { ClusterRecord, GitRepoRecord } from "../../core/fleet/record.ts";
import { isFleetCredential } from "../../core/fleet/is-fleet-credential.ts";
import { isKubeconfigAmong } from "../../core/fleet/is-kubeconfig.ts";
import { type RawObject, listOf, nameOf as rawNameOf, objectOf } from "../../core/fleet/raw-value.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import { nameOf } from "../../core/notification/resolving/context-conflicts.ts";
import { type NotificationIdentity, type SecretReference, authorOf } from "../../core/notification/rule.ts";
import { type SecretNeed, secretNeedOf, secretsOf } from "../../core/state/secret-needs.ts";
import type { Use } from "../../core/active-rules/preflight/uses.ts";
import { keyOf } from "../../core/state/notification-set.ts";
import { trySecrets } from "../../engine/check-secrets.ts";
import { type Install, installSelector } from "../../kubernetes/install/read-install.ts";
import { type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { resources } from "../../kubernetes/resources.ts";
import { valueIn } from "../../kubernetes/secret-reader.ts";
import { SecretMissingError } from "../../secrets/secret-missing-error.ts";
import { UnusableSecretError } from "../../secrets/unusable-secret-error.ts";
import { type Finding, notChecked } from "./finding.ts";
import { filterExisting } from "./helm-values.ts";
import type { Remedies, Remedy } from "./remedies.ts";
import { type SecretProblem, secretRemedy } from "./secret-remedies.ts";

type Needing = Pick<Use, "rule" | "shownBy">;

export interface SecretSources {
  readonly reader: UserReader;
  readonly remedies: Remedies;
  /** Without it, the label and Signalman's permissions are not checked. */
  readonly install: Install | null;
  readonly clusters: readonly ClusterRecord[];
  readonly gitRepos: readonly GitRepoRecord[];
}

/** One key of a Secret, as one rule reads it. */
interface Wanted extends SecretReference {
  readonly use: Needing;
  readonly need: SecretNeed;
}

type Problem = Omit<SecretProblem, "keys">;

/** Reads the Secrets of these rules with the user's rights, and judges them as the install does. No value leaves this function. */
export async function secretFindings(uses: readonly Needing[], sources: SecretSources): Promise<readonly Finding[]> {
  const wanted = uses.flatMap((use) => {
    const need = secretNeedOf(use.rule);
    return need === null ? [] : secretsOf(need).map((it): Wanted => ({ ...it, use, need }));
  });
  const faulty: (Wanted & Problem)[] = [];
  const unread = new Set<string>();
  for (const same of Map.groupBy(wanted, (it) => `${placeOf(it)} ${it.key} ${it.need.key}`).values()) {
    const [first] = same as [Wanted];
    const problem = await findProblem(first, sources);
    if (problem === forbidden) unread.add(placeOf(first));
    else if (problem !== null) for (const it of same) faulty.push({ ...it, ...problem });
  }
  const findings = [...Map.groupBy(faulty, (it) => `${placeOf(it)} ${it.fault} ${it.why}`).values()].map((same) => {
    const [first] = same as [Wanted & Problem];
    const problem = isFleetCredential(sources.gitRepos, first) ? ({ fault: "fleetCredential" } as const) : first;
    const keys = [...new Set(same.map((it) => it.key))];
    const { found, remedy, commands } = secretRemedy(first, { ...problem, keys }, sources.remedies);
    return findingOf(same, found, { message: remedy, commands });
  });
  const ofUnread = unread.size === 0 ? [] : [notChecked(`The Secret ${listNames([...unread], 0)}`, "get it")];
  return [...(await reachFindings(wanted, sources)), ...findings, ...ofUnread];
}

function placeOf({ namespace, name }: Pick<Wanted, "namespace" | "name">): string {
  return `${namespace}/${name}`;
}

class UnreadError extends Error {}

function readingWith({ reader, install, clusters }: SecretSources): (reference: SecretReference) => Promise<string> {
  const policy = {
    requiresLabel: install?.settings.requireSecretLabel ?? false,
    isKubeconfig: async (namespace: string, name: string) => isKubeconfigAmong(clusters, namespace, name),
  };
  return async (reference) => {
    const object = await reader.get(resources.secrets, reference);
    if (object === forbidden) throw new UnreadError();
    return await valueIn(object, reference, policy);
  };
}

async function findProblem(wanted: Wanted, sources: SecretSources): Promise<Problem | typeof forbidden | null> {
  const secret = readingWith(sources);
  try {
    await secret(wanted);
  } catch (error) {
    if (error instanceof UnreadError) return forbidden;
    if (error instanceof SecretMissingError) return { fault: error.finding.fault };
    throw error;
  }
  const error = await trySecrets(wanted.need, { secret }, sources.reader.signal).catch((it: unknown) => it);
  const isOfKey = (it: SecretReference) => placeOf(it) === placeOf(wanted) && it.key === wanted.key;
  return error instanceof UnusableSecretError && isOfKey(error.reference) ? { fault: "unusable", why: error.why } : null;
}

/** The Notification that names the Secret: the lowest override that does, or else the one that has the destination. */
function findAuthor({ use: { rule }, name }: Wanted): NotificationIdentity {
  const namesSecret = (written: object | undefined) =>
    JSON.stringify({ ...written, name: undefined }).includes(`"name":${JSON.stringify(name)}`);
  return rule.levels?.findLast((it) => namesSecret(it.written))?.notification ?? authorOf(rule);
}

function findingOf(wanted: readonly Wanted[], found: string, { message, commands }: Remedy): Finding {
  const who = listNames([...new Set(wanted.map((it) => nameOf(findAuthor(it))))], 0, 2);
  const explains = [...new Set(wanted.flatMap((it) => it.use.shownBy).map(keyOf))];
  return { severity: "error", code: "SecretMissing", message: `${found}, so ${who} cannot send. ${message}`, commands, explains };
}

/** One finding for all Secrets that Signalman's account may not read. */
async function reachFindings(
  wanted: readonly Wanted[],
  { reader, remedies, install }: SecretSources,
): Promise<readonly Finding[]> {
  if (install === null) return [];
  const answers: (boolean | typeof forbidden)[] = [];
  for (const { namespace, name } of wanted)
    answers.push(await install.rights.allows({ verb: "get", resource: resources.secrets, namespace, name }));
  const beyond = wanted.filter((_, index) => answers[index] === false);
  if (beyond.length === 0)
    return answers.includes(forbidden)
      ? [notChecked("Whether Signalman can read the Secrets", "read its roles and their bindings")]
      : [];
  // A namespace that does not exist has no Secret either, which another finding says.
  const namespaces = await filterExisting(reader, [...new Set(beyond.map((it) => it.namespace))]);
  if (namespaces.length === 0) return [];
  const found = `Signalman does not have permission to read the Secret ${listNames([...new Set(beyond.map(placeOf))], 0)}`;
  const role = "signalman-secrets";
  if (install.release === "") {
    const account = `${install.namespace}:${install.serviceAccount}`;
    const commands = namespaces.flatMap((it) => [
      remedies.kubectl("create", "role", role, { "--namespace": it, "--verb": "get", "--resource": "secrets" }),
      remedies.kubectl("create", "rolebinding", role, { "--namespace": it, "--role": role, "--serviceaccount": account }),
    ]);
    return [findingOf(beyond, found, { message: "To grant access, run:", commands })];
  }
  const keeps = ({ metadata, subjects }: RawObject) =>
    objectOf(metadata)["name"] === role && listOf(subjects).some((it) => objectOf(it)["namespace"] === install.namespace);
  const bindings = await reader.list(resources.roleBindings, { labelSelector: installSelector, keeps });
  const message = `Add ${listNames(namespaces, 0)} to the Helm value secrets.namespaces.`;
  // A list that lacks the namespaces which are allowed now would take them away.
  if (bindings === forbidden) return [findingOf(beyond, found, { message, commands: [] })];
  const all = [...new Set([...bindings.map((it) => rawNameOf(objectOf(it["metadata"])["namespace"])), ...namespaces])].sort();
  return [findingOf(beyond, found, remedies.upgrade(install, { message, values: { "secrets.namespaces": all } }))];
}
