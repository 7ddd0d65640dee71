import { parse } from "yaml";
import { bundle, bundleDeployment, cluster, gitRepo, job, shaOf } from "../../../bench/rollout-objects.ts";
import type { FleetRecord } from "../../../src/core/fleet/record.ts";
import { listNeededSecrets } from "../../../src/core/state/secret-needs.ts";
import type { NotificationReport } from "../../../src/core/state/core-effect.ts";
import type { CoreInput } from "../../../src/core/step.ts";
import { CorePlayer } from "./core-player.ts";
import { put } from "./rollout-inputs.ts";

/** The core as `run` creates it, in a cluster whose Secrets are only names. */
export class LookingAhead extends CorePlayer {
  /** NAMESPACE/NAME. */
  readonly secrets = new Set<string>();
  /** The Secrets that were read, once for each read. */
  readonly reads: string[] = [];
  isServerDown = false;

  constructor() {
    super();
    this.checkSecrets = (need) => {
      const names = listNeededSecrets(need).map((it) => `${it.namespace}/${it.name}`);
      this.reads.push(...names);
      if (this.isServerDown) return { kind: "unknown", reason: "no answer." };
      const absent = names.find((it) => !this.secrets.has(it));
      return absent === undefined ? { kind: "usable" } : { kind: "unusable", reason: `Secret ${absent} does not exist.` };
    };
  }

  /** The latest report on the Notification with this `NAMESPACE/NAME`. A ClusterNotification has no namespace. */
  reportOn(name: string): NotificationReport | undefined {
    return this.reports.findLast(({ notification }) => `${notification.namespace}/${notification.name}` === name);
  }
}

/** A Notification, or a ClusterNotification if `name` begins with the slash. */
export function notified(name: string, spec: string | object): CoreInput {
  const [namespace, own] = name.split("/");
  const metadata = {
    name: own,
    uid: name,
    generation: 1,
    creationTimestamp: "2026-01-01T00:00:00Z",
    ...(namespace && { namespace }),
  };
  const written = { apiVersion: "signalman.dev/v1alpha1", kind: namespace ? "Notification" : "ClusterNotification", metadata };
  return {
    kind: "notification",
    change: { kind: "put", object: { ...written, spec: typeof spec === "string" ? parse(spec) : spec } },
  };
}

export function bareGitRepo(name: string, repo = "https://github.com/acme/shop.git"): CoreInput[] {
  const [namespace, own] = name.split("/");
  return put({ kind: "GitRepo", metadata: { namespace, name: own }, spec: { repo } } as Parameters<typeof put>[0], name);
}

export function labelledCluster(name: string, labels: Record<string, string>, fields: Partial<FleetRecord> = {}): CoreInput[] {
  const object = cluster(name);
  return put({ ...object, metadata: { ...object.metadata, labels } }, name, fields);
}

/** The GitRepo fleet-default/shop, which is deployed to the cluster c0. */
export function deployedShop(commit: string): CoreInput[] {
  const rollout = { gitRepo: "shop", commit: shaOf(commit), repo: "https://github.com/acme/shop.git", clusters: ["c0"] };
  return [
    ...put(gitRepo(rollout), "shop"),
    ...put(job(rollout, { uid: "shop", generation: 1 }), `job-${commit}`),
    ...put(bundle(rollout), "bundle"),
    ...put(bundleDeployment(rollout, "c0", "ready"), "deployment"),
  ];
}
