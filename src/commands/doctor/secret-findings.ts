import type { ClusterRecord, GitRepoRecord } from "../../core/fleet/record.ts";
import { isFleetCredential } from "../../core/fleet/is-fleet-credential.ts";
import { type RawObject, toArray, toName, toObject } from "../../core/fleet/raw-value.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { formatNotificationName } from "../../core/notification/resolving/context-conflicts.ts";
import { type NotificationIdentity, type SecretReference, getRuleAuthor } from "../../core/notification/rule.ts";
import { type SecretNeed, getSecretNeed, listNeededSecrets } from "../../core/state/secret-needs.ts";
import type { PreflightRuleUse } from "../../core/active-rules/preflight/rule-uses.ts";
import { getNotificationKey } from "../../core/state/notification-set.ts";
import { verifySecrets } from "../../engine/check-secrets.ts";
import { type Install, installSelector } from "../../kubernetes/install/read-install.ts";
import { type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { resources } from "../../kubernetes/resources.ts";
import { getSecretValue } from "../../kubernetes/secret-reader.ts";
import { SecretMissingError } from "../../secrets/secret-missing-error.ts";
import { UnusableSecretError } from "../../secrets/unusable-secret-error.ts";
import { type DoctorFinding, createNotCheckedFinding } from "./finding.ts";
import { filterExistingNamespaces } from "./helm-values.ts";
import type { RemedyBuilder, DoctorRemedy } from "./remedies.ts";
import { type DoctorSecretProblem, buildSecretRemedy } from "./secret-remedies.ts";

type RuleUse = Pick<PreflightRuleUse, "rule" | "shownBy">;

export interface SecretCheckContext {
  readonly reader: UserReader;
  readonly remedies: RemedyBuilder;
  /** Without it, the label and Signalman's permissions are not checked. */
  readonly install: Install | null;
  readonly clusters: readonly ClusterRecord[];
  readonly gitRepos: readonly GitRepoRecord[];
}

/** One key of a Secret, as one rule reads it. */
interface RequiredKey extends SecretReference {
  readonly use: RuleUse;
  readonly need: SecretNeed;
}

type Problem = Omit<DoctorSecretProblem, "keys">;

/**
 * Reads the Secrets of these rules with the user's permissions, and validates them as the install does. No value leaves this
 * function.
 */
export async function findSecretProblems(
  uses: readonly RuleUse[],
  context: SecretCheckContext,
): Promise<readonly DoctorFinding[]> {
  const required = uses.flatMap((use) => {
    const need = getSecretNeed(use.rule);
    return need === null ? [] : listNeededSecrets(need).map((it): RequiredKey => ({ ...it, use, need }));
  });
  const failures: (RequiredKey & Problem)[] = [];
  const unreadable = new Set<string>();
  for (const group of Map.groupBy(required, (it) => `${getSecretPath(it)} ${it.key} ${it.need.key}`).values()) {
    const [first] = group as [RequiredKey];
    const problem = await findProblem(first, context);
    if (problem === forbidden) unreadable.add(getSecretPath(first));
    else if (problem !== null) for (const it of group) failures.push({ ...it, ...problem });
  }
  const findings = [...Map.groupBy(failures, (it) => `${getSecretPath(it)} ${it.kind} ${it.why}`).values()].map((group) => {
    const [first] = group as [RequiredKey & Problem];
    const problem = isFleetCredential(context.gitRepos, first) ? ({ kind: "fleetCredential" } as const) : first;
    const keys = [...new Set(group.map((it) => it.key))];
    const { found, remedy, commands } = buildSecretRemedy(first, { ...problem, keys }, context.remedies);
    return createFinding(group, found, { message: remedy, commands });
  });
  const uncheckedFindings =
    unreadable.size === 0 ? [] : [createNotCheckedFinding(`The Secret ${formatNameList([...unreadable], 0)}`, "get it")];
  return [...(await checkSecretAccess(required, context)), ...findings, ...uncheckedFindings];
}

function getSecretPath({ namespace, name }: Pick<RequiredKey, "namespace" | "name">): string {
  return `${namespace}/${name}`;
}

class SecretForbiddenError extends Error {}

function createSecretGetter({ reader }: SecretCheckContext): (reference: SecretReference) => Promise<string> {
  return async (reference) => {
    const object = await reader.get(resources.secrets, reference);
    if (object === forbidden) throw new SecretForbiddenError();
    return getSecretValue(object, reference);
  };
}

async function findProblem(required: RequiredKey, context: SecretCheckContext): Promise<Problem | typeof forbidden | null> {
  const readSecret = createSecretGetter(context);
  try {
    await readSecret(required);
  } catch (error) {
    if (error instanceof SecretForbiddenError) return forbidden;
    if (error instanceof SecretMissingError) return { kind: error.finding.problem };
    throw error;
  }
  const error = await verifySecrets(required.need, { readSecret }, context.reader.signal).catch((it: unknown) => it);
  const isSameKey = (it: SecretReference) => getSecretPath(it) === getSecretPath(required) && it.key === required.key;
  return error instanceof UnusableSecretError && isSameKey(error.reference) ? { kind: "unusable", why: error.why } : null;
}

/** The Notification that names the Secret: the lowest override that does, or else the one that has the destination. */
function findAuthor({ use: { rule }, name }: RequiredKey): NotificationIdentity {
  const namesSecret = (spec: object | undefined) =>
    JSON.stringify({ ...spec, name: undefined }).includes(`"name":${JSON.stringify(name)}`);
  return rule.levels?.findLast((it) => namesSecret(it.configured))?.notification ?? getRuleAuthor(rule);
}

function createFinding(required: readonly RequiredKey[], found: string, { message, commands }: DoctorRemedy): DoctorFinding {
  const authors = formatNameList([...new Set(required.map((it) => formatNotificationName(findAuthor(it))))], 0, 2);
  const explains = [...new Set(required.flatMap((it) => it.use.shownBy).map(getNotificationKey))];
  return {
    severity: "error",
    code: "SecretMissing",
    message: `${found}, so ${authors} cannot send. ${message}`,
    commands,
    explains,
  };
}

/** One finding for all Secrets that Signalman's account may not read. */
async function checkSecretAccess(
  required: readonly RequiredKey[],
  { reader, remedies, install }: SecretCheckContext,
): Promise<readonly DoctorFinding[]> {
  if (install === null) return [];
  const results: (boolean | typeof forbidden)[] = [];
  for (const { namespace, name } of required)
    results.push(await install.permissions.allows({ verb: "get", resource: resources.secrets, namespace, name }));
  const denied = required.filter((_, index) => results[index] === false);
  if (denied.length === 0)
    return results.includes(forbidden)
      ? [createNotCheckedFinding("Whether Signalman can read the Secrets", "read its roles and their bindings")]
      : [];
  // A namespace that does not exist has no Secret either, which another finding reports.
  const namespaces = await filterExistingNamespaces(reader, [...new Set(denied.map((it) => it.namespace))]);
  if (namespaces.length === 0) return [];
  const found = `Signalman does not have permission to read the Secret ${formatNameList([...new Set(denied.map(getSecretPath))], 0)}`;
  const role = "signalman-secrets";
  if (install.release === "") {
    const account = `${install.namespace}:${install.serviceAccount}`;
    const commands = namespaces.flatMap((it) => [
      remedies.kubectl("create", "role", role, { "--namespace": it, "--verb": "get", "--resource": "secrets" }),
      remedies.kubectl("create", "rolebinding", role, { "--namespace": it, "--role": role, "--serviceaccount": account }),
    ]);
    return [createFinding(denied, found, { message: "To grant access, run:", commands })];
  }
  const filter = ({ metadata, subjects }: RawObject) =>
    toObject(metadata)["name"] === role && toArray(subjects).some((it) => toObject(it)["namespace"] === install.namespace);
  const bindings = await reader.list(resources.roleBindings, { labelSelector: installSelector, filter });
  const message = `Add ${formatNameList(namespaces, 0)} to the Helm value secrets.namespaces.`;
  // A list without the currently allowed namespaces would revoke access to them.
  if (bindings === forbidden) return [createFinding(denied, found, { message, commands: [] })];
  const all = [...new Set([...bindings.map((it) => toName(toObject(it["metadata"])["namespace"])), ...namespaces])].sort();
  return [createFinding(denied, found, remedies.upgrade(install, { message, values: { "secrets.namespaces": all } }))];
}
