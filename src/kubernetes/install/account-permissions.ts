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
  /** By namespace; "" has the rules for all namespaces. */
  readonly #rules = new Map<string, Promise<OrForbidden<readonly RawObject[]>>>();

  constructor(reader: UserReader, account: ServiceAccountName) {
    this.#reader = reader;
    this.#account = account;
  }

  /** Returns `forbidden` if the user may not read the roles that could allow it. */
  async allows(permission: Permission): Promise<OrForbidden<boolean>> {
    let hasUnreadRoles = false;
    // A cluster with Rancher has very many ClusterRoleBindings, so they are read only if no RoleBinding grants the permission.
    for (const namespace of new Set([permission.namespace, ""])) {
      const rules = await this.#getRules(namespace);
      if (rules === forbidden) hasUnreadRoles = true;
      else if (rules.some((it) => isAllowedBy(it, permission))) return true;
    }
    return hasUnreadRoles ? forbidden : false;
  }

  #getRules(namespace: string): Promise<OrForbidden<readonly RawObject[]>> {
    const rules = this.#rules.get(namespace) ?? this.#read(namespace);
    this.#rules.set(namespace, rules);
    return rules;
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
    return roles.flatMap((it) => toArray(toObject(it)["rules"]).map(toObject));
  }
}

/** A ServiceAccount without a namespace is in that of its binding. */
function isSubject({ kind, name, namespace }: RawObject, account: ServiceAccountName, bindingNamespace: string): boolean {
  if (kind === "ServiceAccount") return name === account.name && (namespace || bindingNamespace) === account.namespace;
  if (kind === "User") return name === `system:serviceaccount:${account.namespace}:${account.name}`;
  return ["system:authenticated", "system:serviceaccounts", `system:serviceaccounts:${account.namespace}`].includes(String(name));
}

function isAllowedBy(rule: RawObject, { verb, resource, name }: Permission): boolean {
  const has = (field: string, value: string) => toArray(rule[field]).some((it) => it === value || it === "*");
  const names = toArray(rule["resourceNames"]);
  const hasObject = names.length === 0 || names.includes(name);
  return has("verbs", verb) && has("apiGroups", resource.group) && has("resources", resource.plural) && hasObject;
}
