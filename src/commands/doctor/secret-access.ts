import { type PreflightRuleUse, isMutedUse } from "../../core/active-rules/preflight/rule-uses.ts";
import { type RawObject, toArray, toName, toObject } from "../../core/fleet/raw-value.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { type Install, installSelector } from "../../kubernetes/install/read-install.ts";
import { type OrForbidden, type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { resources } from "../../kubernetes/resources.ts";
import { resolveInstallPath } from "../distribution.ts";
import { createNotCheckedFinding } from "./finding.ts";
import { filterExistingNamespaces } from "./helm-values.ts";
import type { RemedyBuilder, DoctorRemedy } from "./remedies.ts";
import { type RequiredKey, createSecretFinding, getSecretPath, listRequiredKeys } from "./secret-uses.ts";
import { type UpgradePlan, type ValuesFinding, secretsRoleName } from "./upgrade-plan.ts";

/** The chart and the manifests allow its Secrets by default. */
const defaultNamespace = "fleet-default";

interface CheckContext {
  readonly reader: UserReader;
  readonly remedies: RemedyBuilder;
  readonly install: Install;
  readonly plan: UpgradePlan;
  /** The uses in the namespaces that the user has not selected. They get no finding, but a remedy must keep their access. */
  readonly hiddenUses: readonly PreflightRuleUse[];
}

/** revoked: it is allowed until the next upgrade. */
type Access = OrForbidden<"allowed" | "denied" | "revoked">;

/** One finding for all Secrets that Signalman's account may not read, now or after an upgrade. */
export async function checkSecretAccess(
  uses: readonly PreflightRuleUse[],
  context: CheckContext,
): Promise<readonly ValuesFinding[]> {
  const { reader, install, hiddenUses } = context;
  const { denied = [], revoked = [], forbidden: unchecked = [] } = await groupByAccess(uses, context);
  const failing = [...denied.filter((it) => !isMutedUse(it.use)), ...revoked];
  if (failing.length === 0 && unchecked.length > 0)
    return [createNotCheckedFinding("Whether Signalman can read the Secrets", "read its roles and their bindings")];
  // A namespace that does not exist has no Secret either, which another finding reports.
  const namespaces = await filterExistingNamespaces(reader, listNamespaces(failing));
  if (namespaces.length === 0) return [];
  const secrets = formatNameList([...new Set(failing.map(getSecretPath))], 0, Infinity);
  const found =
    revoked.length > 0
      ? `After an upgrade, Signalman will not have permission to read the Secret ${secrets}`
      : `Signalman does not have permission to read the Secret ${secrets}`;
  if (install.release === "") return [createSecretFinding(failing, found, buildRoleRemedy(namespaces, context))];
  const message = `Add ${formatNameList(namespaces, 0, Infinity)} to the Helm value secrets.namespaces.`;
  const finding = createSecretFinding(failing, found, { message, commands: [] });
  const bound = await listBoundNamespaces(context);
  // A list without the currently allowed namespaces would revoke access to them.
  if (bound === forbidden) return [finding];
  const { revoked: hidden = [] } = await groupByAccess(hiddenUses, context);
  const others = await filterExistingNamespaces(reader, listNamespaces(hidden));
  return [{ ...finding, values: { "secrets.namespaces": [...new Set([...bound, ...others, ...namespaces])].sort() } }];
}

function listNamespaces(required: readonly RequiredKey[]): readonly string[] {
  return [...new Set(required.map((it) => it.namespace))].sort();
}

async function groupByAccess(uses: readonly PreflightRuleUse[], context: CheckContext) {
  const required = listRequiredKeys(uses);
  const byPath = new Map<string, Access>();
  for (const it of required) if (!byPath.has(getSecretPath(it))) byPath.set(getSecretPath(it), await getAccess(it, context));
  return Object.groupBy(required, (it) => byPath.get(getSecretPath(it)) ?? forbidden);
}

async function getAccess({ namespace, name }: RequiredKey, { install, plan }: CheckContext): Promise<Access> {
  const permission = { verb: "get", resource: resources.secrets, namespace, name };
  const isAllowed = await install.permissions.allows(permission);
  if (isAllowed === forbidden) return forbidden;
  if (!isAllowed) return "denied";
  if (plan.revokedRole === null || namespace === defaultNamespace) return "allowed";
  const staysAllowed = await install.permissions.allows(permission, { without: plan.revokedRole });
  if (staysAllowed === forbidden) return forbidden;
  return staysAllowed ? "allowed" : "revoked";
}

function buildRoleRemedy(namespaces: readonly string[], { install, remedies }: CheckContext): DoctorRemedy {
  const role = secretsRoleName;
  const account = `${install.namespace}:${install.serviceAccount}`;
  const manifest = resolveInstallPath("deploy/secrets-one-namespace.yaml");
  return {
    message: `Add a copy of ${manifest} for ${formatNameList(namespaces, 0, Infinity)} to your manifests, or run:`,
    commands: namespaces.flatMap((it) => [
      remedies.kubectl("create", "role", role, { "--namespace": it, "--verb": "get", "--resource": "secrets" }),
      remedies.kubectl("create", "rolebinding", role, { "--namespace": it, "--role": role, "--serviceaccount": account }),
    ]),
  };
}

/** The namespaces that the release will allow if its values stay the same. */
async function listBoundNamespaces({ reader, install, plan }: CheckContext): Promise<OrForbidden<readonly string[]>> {
  const filter = ({ metadata, subjects }: RawObject) =>
    toObject(metadata)["name"] === secretsRoleName &&
    toArray(subjects).some((it) => toObject(it)["namespace"] === install.namespace);
  const bindings = await reader.list(resources.roleBindings, { labelSelector: installSelector, filter });
  if (bindings === forbidden) return forbidden;
  const bound = bindings.map((it) => toName(toObject(it["metadata"])["namespace"]));
  return plan.revokedRole === null ? bound : [...bound, ...(await filterExistingNamespaces(reader, [defaultNamespace]))];
}
