import { bundle, bundleDeployment, cluster, gitRepo, job, notification } from "../../../bench/rollout-objects.ts";
import type { JobRecord } from "../../../src/core/fleet/record.ts";
import type { CoreInput } from "../../../src/core/step.ts";
import { put } from "../../support/samples/rollout-inputs.ts";
import type { MergedRepository } from "./merged-repository.ts";
import type { Reporting } from "./reporting.ts";

const minuteMs = 60_000;

/** Adds a Notification and a GitRepo of this name, and lets the commit before the merge run for a minute. */
export async function playedGitRepo(repository: MergedRepository, { name, reporting }: { name: string; reporting: Reporting }) {
  const fleet = fleetOf(repository, { name, reporting });
  const destinations = Object.entries(repository.destinations).map(([kind, it]) => ({ name: kind.toLowerCase(), ...it }));
  const object = { ...notification([]), metadata: { name, namespace: "fleet-default", uid: name }, spec: { destinations } };
  reporting.feed({ kind: "notification", change: { kind: "put", object } });
  fleet.job(repository.before, "complete");
  fleet.apply();
  reporting.feed({ kind: "synced" });
  await fleet.pass(1);
  return fleet;
}

function fleetOf({ url, before }: MergedRepository, { name, reporting }: { name: string; reporting: Reporting }) {
  const { clock } = reporting;
  let rollout = { gitRepo: name, commit: "", repo: url, clusters: ["c0"] };
  let jobs = 0;
  const poll = () => {
    // The first commit is pinned, because the branch has already moved past it.
    const revision = rollout.commit === before ? before : "";
    reporting.feed(...put(gitRepo(rollout), name, { branch: "main", revision, lastPollingMs: clock.now() }));
    reporting.feed(...put(cluster("c0"), "c0", { lastSeenMs: clock.now() }));
  };
  const removeJob = (): CoreInput => ({ kind: "fleet", change: { kind: "remove", recordKind: "Job", uid: `job-${jobs}` } });
  return {
    job(commit: string, outcome: JobRecord["outcome"]) {
      rollout = { ...rollout, commit };
      poll();
      if (outcome === "complete") {
        reporting.feed(removeJob());
        jobs += 1;
      }
      const completedMs = outcome === "complete" ? clock.now() : 0;
      reporting.feed(...put(job(rollout, { uid: name, generation: 1 }), `job-${jobs}`, { outcome, completedMs }));
      if (outcome !== "complete") return;
      reporting.feed(removeJob());
      jobs += 1;
    },
    apply() {
      reporting.feed(...put(bundle(rollout), "bundle"));
      reporting.feed(...put(bundleDeployment(rollout, "c0", "ready"), "deployment", { reportedMs: clock.now() }));
    },
    /** The agent checks in as often as Fleet polls. */
    async pass(minutes: number, { pollMinutes = 1 } = {}) {
      for (let minute = 0; minute < minutes; minute += pollMinutes) {
        await reporting.pass(pollMinutes * minuteMs);
        poll();
      }
    },
  };
}
