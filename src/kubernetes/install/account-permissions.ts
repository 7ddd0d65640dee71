import { type RawObject, toArray, toName, toObject } from "../../core/fleet/raw-value.ts";
import type { Permission } from "../requirements.ts";
import { resources } from "../resources.ts";
import { type OrForbidden, type UserReader, forbidden } from "./user-reader.ts";

export interface ServiceAccountName {
  readonly namespace: string;
  readonly name: string;
}

/**
 * Determines a ServiceAccount's permissions from the roles that are bound to it. An access review would do that too, but needs
 * the verb `create`. Authorization modes other than RBAC are not supported.
 */
export class AccountPermissions {
  readonly #reader: UserReader;
  readonly #account: ServiceAccountName;
  /** By namespace; "" has the roles for all namespaces. */
  readonly #roles = new Map<string, Promise<OrForbidden<readonly RawObject[]>>>();

  constructor(reader: UserReader, account: ServiceAccountName) {
    this.#reader = reader;
    this.#account = account;
  }

  /** Returns `forbidden` if the user may not read the roles that could allow it. The role `without` is not counted. */
  async allows(permission: Permission, { without }: { without?: RawObject } = {}): Promise<OrForbidden<boolean>> {
    const ignoredUid = without && getUid(without);
    let hasUnreadRoles = false;
    // A cluster with Rancher has very many ClusterRoleBindings, so they are read only if no RoleBinding grants the permission.
    for (const namespace of new Set([permission.namespace, ""])) {
      const roles = await this.#getRoles(namespace);
      if (roles === forbidden) hasUnreadRoles = true;
      else if (roles.some((it) => getUid(it) !== ignoredUid && isAllowedByRole(it, permission))) return true;
    }
    return hasUnreadRoles ? forbidden : false;
  }

  #getRoles(namespace: string): Promise<OrForbidden<readonly RawObject[]>> {
    const roles = this.#roles.get(namespace) ?? this.#read(namespace);
    this.#roles.set(namespace, roles);
    return roles;
  }

  async #read(namespace: string): Promise<OrForbidden<readonly RawObject[]>> {
    const filter = ({ subjects }: RawObject) => toArray(subjects).some((it) => isSubject(toObject(it), this.#account, namespace));
    const bindings = await this.#reader.list(namespace === "" ? resources.clusterRoleBindings : resources.roleBindings, {
      namespace,
      filter,
    });
    if (bindings === forbidden) return forbidden;
    const roles = await Promise.all(
      bindings.map(({ roleRef }) => {
        const name = toName(toObject(roleRef)["name"]);
        const isLocal = toObject(roleRef)["kind"] === "Role";
        return isLocal
          ? this.#reader.get(resources.roles, { namespace, name })
          : this.#reader.get(resources.clusterRoles, { name });
      }),
    );
    if (roles.includes(forbidden)) return forbidden;
    return roles.map(toObject);
  }
}

/** A ServiceAccount without a namespace is in that of its binding. */
function isSubject({ kind, name, namespace }: RawObject, account: ServiceAccountName, bindingNamespace: string): boolean {
  if (kind === "ServiceAccount") return name === account.name && (namespace || bindingNamespace) === account.namespace;
  if (kind === "User") return name === `system:serviceaccount:${account.namespace}:${account.name}`;
  return ["system:authenticated", "system:serviceaccounts", `system:serviceaccounts:${account.namespace}`].includes(String(name));
}

function getUid({ metadata }: RawObject): string {
  return toName(toObject(metadata)["uid"]);
}

function isAllowedByRole({ rules }: RawObject, permission: Permission): boolean {
  return toArray(rules).some((it) => isAllowedByRule(toObject(it), permission));
}

function isAllowedByRule(rule: RawObject, { verb, resource, name }: Permission): boolean {
  const has = (field: string, value: string) => toArray(rule[field]).some((it) => it === value || it === "*");
  const names = toArray(rule["resourceNames"]);
  const hasObject = names.length === 0 || names.includes(name);
  return has("verbs", verb) && has("apiGroups", resource.group) && has("resources", resource.plural) && hasObject;
}
