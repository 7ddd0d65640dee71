import { findPodCause } from "../../../src/core/workloads/pod-cause.ts";
import { marker } from "./cases.ts";

export const image = "registry.example.test/acme/shop:3.1";

interface Parts {
  /** The status of the container `app`. */
  readonly app?: object;
  readonly container?: object;
  readonly spec?: object;
  readonly status?: object;
}

/** A Pod that is not ready, with one container. */
export function podWith({ app, container, spec, status }: Parts): object {
  return {
    spec: { containers: [{ name: "app", image, env: [{ name: "WORD", value: marker }], ...container }], ...spec },
    status: { phase: "Pending", containerStatuses: app && [{ name: "app", restartCount: 0, ...app }], ...status },
  };
}

export const waitingFor = (reason: string, message?: string) => ({ state: { waiting: { reason, message } } });

/** `kind | text`, without the cluster and the hint. It uses a Job as the workload, because a Job's failed Pods count too. */
export function causeOfPods(pods: readonly object[], hasSecretValues = false): string | undefined {
  const cause = findPodCause({ kind: "Job", namespace: "shop", name: "web" }, pods, { cluster: "berlin", hasSecretValues });
  return cause && `${cause.kind} | ${cause.text.replace(/ \(seen on berlin\)[^]*/, "")}`;
}
