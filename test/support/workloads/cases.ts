import { stringify } from "yaml";
import { version } from "../../../src/telemetry/version.ts";

/**
 * A workload named `web`, and the cause that its author should see. test/node/workloads.test.ts runs each, and records its
 * objects.
 */
export interface Case {
  readonly kind?: "StatefulSet" | "DaemonSet";
  readonly pod: object;
  /** The previous revision. Its Pod still exists, and still has its failure. */
  readonly formerPod?: object;
  readonly cause: RegExp;
}

/** Appears in an environment variable, a command and a termination message. It must never be shown. */
export const marker = "hunter2-marker";
/** Only the node's own network has this address. */
export const registry = { host: "127.0.0.1", port: 5000 };

const image = `signalman:${version}`;
const running = (script: string, more: object = {}) => ({
  name: "app",
  image,
  command: ["sh", "-c", script],
  env: [{ name: "WORD", value: marker }],
  ...more,
});
const podWith = (more: object, script = "sleep 3600") => ({ containers: [running(script, more)] });
const crash = "echo $WORD | tee /dev/termination-log; exit 1";
const wrongTag = podWith({ image: `${registry.host}:${registry.port}/shop:2.4.l` });
const notFound = /web: image 127\.0\.0\.1:5000\/shop:2\.4\.l cannot be pulled: not found/;
const crashes = /web crashes: exit code 1, \d+ restarts?/;

export const healthyPod = podWith({});

export const cases = {
  tag: { pod: wrongTag, cause: notFound },
  denied: {
    pod: podWith({ image: `${registry.host}:${registry.port}/private:1` }),
    cause: /cannot be pulled: access denied, or no such repository/,
  },
  host: { pod: podWith({ image: "typo.invalid/shop:1" }), cause: /cannot be pulled: the registry cannot be reached/ },
  crash: { pod: podWith({}, crash), cause: crashes },
  memory: {
    pod: podWith({ resources: { limits: { memory: "128Mi" } } }, "sleep 1; exec tail /dev/zero"),
    cause: /web: OOMKilled, limit 128Mi/,
  },
  init: {
    pod: { ...healthyPod, initContainers: [running("exit 3", { name: "migrate" })] },
    cause: /web \(init container migrate\) crashes: exit code 3, \d+ restarts?/,
  },
  command: { pod: podWith({ command: ["/$(WORD)"] }), cause: /web: its command cannot be started/ },
  cpu: { pod: podWith({ resources: { requests: { cpu: "1000" } } }), cause: /web: no node has enough CPU/ },
  selector: {
    pod: { ...healthyPod, nodeSelector: { disk: "ssd" } },
    cause: /web: no node matches its selector or affinity/,
  },
  secret: { pod: podWith({ envFrom: [{ secretRef: { name: "db" } }] }), cause: /web: Secret db is missing/ },
  key: {
    pod: podWith({ env: [{ name: "URL", valueFrom: { configMapKeyRef: { name: "kube-root-ca.crt", key: "url" } } }] }),
    cause: /web: ConfigMap kube-root-ca\.crt has no key url/,
  },
  fixed: { formerPod: wrongTag, pod: podWith({}, crash), cause: crashes },
  stateful: { kind: "StatefulSet", pod: wrongTag, cause: notFound },
  daemon: { kind: "DaemonSet", pod: podWith({}, crash), cause: crashes },
  probe: { pod: podWith({ readinessProbe: { tcpSocket: { port: 80 } } }), cause: /web: running, but not ready/ },
  mount: {
    pod: {
      ...podWith({ volumeMounts: [{ name: "db", mountPath: "/db" }] }),
      volumes: [{ name: "db", secret: { secretName: "db" } }],
    },
    cause: /web: not started; it mounts Secret db/,
  },
} satisfies Record<string, Case>;

export const allCases: readonly (readonly [string, Case])[] = Object.entries(cases);

export function manifestOf(pod: object, kind = "Deployment"): string {
  const template = { metadata: { labels: { app: "web" } }, spec: { terminationGracePeriodSeconds: 0, ...pod } };
  // A Pod that is briefly ready before it crashes must not replace the old revision.
  const spec = { minReadySeconds: 5, selector: { matchLabels: { app: "web" } }, template };
  return stringify({ apiVersion: "apps/v1", kind, metadata: { name: "web" }, spec }, { aliasDuplicateObjects: false });
}
