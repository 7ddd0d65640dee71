import { isKubeconfigAmong } from "../../core/fleet/is-kubeconfig.ts";
import { nameOf as rawNameOf, objectOf } from "../../core/fleet/raw-value.ts";
import type { ClusterRecord } from "../../core/fleet/record.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import { nameOf } from "../../core/notification/resolving/context-conflicts.ts";
import type { SecretReference } from "../../core/notification/rule.ts";
import { secretNeedOf, secretsOf } from "../../core/state/secret-needs.ts";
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
import type { Remedies } from "./remedies.ts";
import { type SecretProblem, secretRemedy } from "./secret-remedies.ts";

type Needing = Pick<Use, "rule" | "shownBy">;

export interface SecretSources {
  readonly reader: UserReader;
  readonly remedies: Remedies;
  /** Without it, the label and Signalman's permissions are not checked. */
  readonly install: Install | null;
  readonly clusters: readonly ClusterRecord[];
}

/** One Secret, and all that is asked of it. */
interface Wanted {
  readonly namespace: string;
  readonly name: string;
  readonly keys: readonly string[];
  readonly users: readonly Needing[];
}

/** Reads the Secrets of these rules with the user's rights, and judges them as the install does. No value leaves this function. */
export async function secretFindings(uses: readonly Needing[], sources: SecretSources): Promise<readonly Finding[]> {
  const needing = uses.flatMap((use) => [secretNeedOf(use.rule)].flatMap((need) => (need === null ? [] : { use, need })));
  const references = needing.flatMap(({ use, need }) => secretsOf(need).map((reference) => ({ use, reference })));
  const wanted = [...Map.groupBy(references, (it) => placeOf(it.reference)).values()].flatMap((all): Wanted | [] => {
    const keys = [...new Set(all.map((it) => it.reference.key))];
    return all[0] === undefined ? [] : { ...all[0].reference, keys, users: all.map((it) => it.use) };
  });
  const secret = readingWith(sources);
  const unusable = new Map<string, UnusableSecretError>();
  for (const need of new Map(needing.map(({ need: it }) => [it.key, it])).values())
    await trySecrets(need, { secret }, sources.reader.signal).catch((error: unknown) => {
      if (error instanceof UnusableSecretError) unusable.set(placeOf(error.reference), error);
    });
  const findings: Finding[] = [];
  const unread: string[] = [];
  for (const it of wanted) {
    const problem = await problemOf(it, { secret, unusable: unusable.get(placeOf(it)) });
    if (problem === forbidden) unread.push(placeOf(it));
    else if (problem !== null) findings.push(findingOf(it, secretRemedy(it, problem, sources.remedies)));
  }
  const ofUnread = unread.length === 0 ? [] : [notChecked(`The Secret ${listNames(unread, 0)}`, "get it")];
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

async function problemOf(
  wanted: Wanted,
  { secret, unusable }: { secret: (reference: SecretReference) => Promise<string>; unusable: UnusableSecretError | undefined },
): Promise<SecretProblem | typeof forbidden | null> {
  const { namespace, name, keys } = wanted;
  const lacked: string[] = [];
  for (const key of keys) {
    try {
      await secret({ namespace, name, key });
    } catch (error) {
      if (error instanceof UnreadError) return forbidden;
      if (!(error instanceof SecretMissingError)) throw error;
      if (error.finding.fault !== "noKey") return { fault: error.finding.fault, keys };
      lacked.push(key);
    }
  }
  if (lacked.length > 0) return { fault: "noKey", keys: lacked };
  return unusable === undefined ? null : { fault: "unusable", keys: [unusable.reference.key], why: unusable.why };
}

function findingOf({ users }: Pick<Wanted, "users">, { found, remedy, commands }: ReturnType<typeof secretRemedy>): Finding {
  const notifications = [...new Map(users.flatMap((it) => it.shownBy).map((it) => [keyOf(it), it]))];
  const who = listNames(
    notifications.map(([, it]) => nameOf(it)),
    0,
    2,
  );
  const message = `${found}, so ${who} cannot send. ${remedy}`;
  return { severity: "error", code: "SecretMissing", message, commands, explains: notifications.map(([key]) => key) };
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
      ? [notChecked("Whether Signalman may read the Secrets", "read its roles and their bindings")]
      : [];
  const namespaces = [...new Set(beyond.map((it) => it.namespace))];
  const found = `Signalman may not read the Secret ${listNames(beyond.map(placeOf), 0)}`;
  const users = beyond.flatMap((it) => it.users);
  if (install.release === "") {
    const commands = namespaces.flatMap((it) => [
      remedies.kubectl(`create role signalman-secrets --namespace ${it} --verb get --resource secrets`),
      remedies.kubectl(
        `create rolebinding signalman-secrets --namespace ${it} --role signalman-secrets --serviceaccount ${install.namespace}:${install.serviceAccount}`,
      ),
    ]);
    return [findingOf({ users }, { found, remedy: "Allow it:", commands })];
  }
  const keeps = ({ metadata }: { metadata?: unknown }) => objectOf(metadata)["name"] === "signalman-secrets";
  const bindings = await reader.list(resources.roleBindings, { labelSelector: installSelector, keeps });
  const remedy = `Add ${listNames(namespaces, 0)} to the chart's value secrets.namespaces`;
  // A list that lacks the namespaces which are allowed now would take them away.
  if (bindings === forbidden) return [findingOf({ users }, { found, remedy: `${remedy}.`, commands: [] })];
  const all = [...new Set([...bindings.map((it) => rawNameOf(objectOf(it["metadata"])["namespace"])), ...namespaces])].sort();
  return [
    findingOf({ users }, { found, remedy: `${remedy}:`, commands: [remedies.upgrade(install, { "secrets.namespaces": all })] }),
  ];
}
