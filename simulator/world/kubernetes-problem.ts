import type { KubernetesKind } from "./kubernetes-kind.ts";

/** A Kubernetes `Status` for a failure, in the API server's format. */
export interface FailureStatus {
  readonly kind: "Status";
  readonly apiVersion: "v1";
  readonly metadata: { readonly continue?: string };
  readonly status: "Failure";
  readonly message: string;
  /** Absent if the API server had an unexpected error. */
  readonly reason?: string;
  readonly details?: StatusDetails;
  readonly code: number;
}

export interface StatusDetails {
  readonly name?: string;
  readonly group?: string;
  readonly kind?: string;
  readonly retryAfterSeconds?: number;
  readonly causes?: readonly { readonly reason: string; readonly message: string; readonly field?: string }[];
}

/** Thrown when a world rejects a request. `status` is the response for the client. */
export class KubernetesProblem extends Error {
  override readonly name = "KubernetesProblem";
  readonly status: FailureStatus;

  constructor(problem: { code: number; reason?: string; message: string; details?: StatusDetails; continueToken?: string }) {
    super(problem.message);
    this.status = {
      kind: "Status",
      apiVersion: "v1",
      metadata: problem.continueToken === undefined ? {} : { continue: problem.continueToken },
      status: "Failure",
      message: problem.message,
      ...(problem.reason === undefined ? {} : { reason: problem.reason }),
      ...(problem.details === undefined ? {} : { details: problem.details }),
      code: problem.code,
    };
  }
}

interface Named {
  readonly kind: KubernetesKind;
  readonly name: string;
}

/** `bundles.fleet.cattle.io`, and `secrets` for the core group. */
function qualified(kind: KubernetesKind): string {
  return kind.group === "" ? kind.plural : `${kind.plural}.${kind.group}`;
}

function details({ kind, name }: Named): StatusDetails {
  return { ...(name === "" ? {} : { name }), ...(kind.group === "" ? {} : { group: kind.group }), kind: kind.plural };
}

/** 404 `NotFound`. */
export function notFound(named: Named): KubernetesProblem {
  return new KubernetesProblem({
    code: 404,
    reason: "NotFound",
    message: `${qualified(named.kind)} "${named.name}" not found`,
    details: details(named),
  });
}

/** 403 `Forbidden`, for creating an object in a namespace that is being deleted. */
export function namespaceTerminating(named: Named, namespace: string): KubernetesProblem {
  const cause = {
    reason: "NamespaceTerminating",
    message: `namespace ${namespace} is being terminated`,
    field: "metadata.namespace",
  };
  return new KubernetesProblem({
    code: 403,
    reason: "Forbidden",
    message: `${qualified(named.kind)} "${named.name}" is forbidden: unable to create new content in namespace ${namespace} because it is being terminated`,
    details: { ...details(named), causes: [cause] },
  });
}

/** 409 `AlreadyExists`. */
export function alreadyExists(named: Named): KubernetesProblem {
  return new KubernetesProblem({
    code: 409,
    reason: "AlreadyExists",
    message: `${qualified(named.kind)} "${named.name}" already exists`,
    details: details(named),
  });
}

/** 409 `Conflict`; `because` is the sentence after "cannot be fulfilled on …". */
export function conflict(named: Named, because: string): KubernetesProblem {
  return new KubernetesProblem({
    code: 409,
    reason: "Conflict",
    message: `Operation cannot be fulfilled on ${qualified(named.kind)} "${named.name}": ${because}`,
    details: details(named),
  });
}

export const objectModified = "the object has been modified; please apply your changes to the latest version and try again";

/** 400 `BadRequest`. */
export function badRequest(message: string): KubernetesProblem {
  return new KubernetesProblem({ code: 400, reason: "BadRequest", message });
}

export interface FieldProblem {
  readonly field: string;
  readonly reason: "FieldValueRequired" | "FieldValueInvalid" | "FieldValueForbidden";
  /** The problem with the field, such as `Required value`. */
  readonly message: string;
}

/**
 * 422 `Invalid`, for one field. The API server names the kind, or the resource if the update itself is invalid. It reports the
 * Events of events.k8s.io as part of the core group.
 */
export function invalid({ kind, name }: Named, problem: FieldProblem, names: "kind" | "resource" = "kind"): KubernetesProblem {
  const group = kind.kind === "Event" ? "" : kind.group;
  const what = names === "kind" ? kind.kind : kind.plural;
  const { field, reason, message } = problem;
  return new KubernetesProblem({
    code: 422,
    reason: "Invalid",
    message: `${what}${group === "" ? "" : `.${group}`} "${name}" is invalid: ${field}: ${message}`,
    details: {
      ...(name === "" ? {} : { name }),
      ...(group === "" ? {} : { group }),
      kind: what,
      causes: [{ reason, message, field }],
    },
  });
}

/** 500 without a reason, for example for a resourceVersion that is not a number. */
export function unexpected(message: string): KubernetesProblem {
  return new KubernetesProblem({ code: 500, message });
}

/** 410 `Expired`: the requested version has been compacted. */
export function expired(message: string, continueToken?: string): KubernetesProblem {
  return new KubernetesProblem({
    code: 410,
    reason: "Expired",
    message,
    ...(continueToken === undefined ? {} : { continueToken }),
  });
}
