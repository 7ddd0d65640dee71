import { expect, test } from "vitest";
import { findPodCause } from "../../../src/core/workloads/pod-cause.ts";
import type { WorkloadResult, WorkloadRead } from "../../../src/core/workloads/workload-reads.ts";
import { askHistory, columnsOf } from "../../support/samples/ask-history.ts";
import { everyCluster } from "../../support/workloads/downstream.ts";
import { recordedObjects } from "../../support/workloads/recorded.ts";
import { type BesideGitea, besideGitea } from "./beside-gitea.ts";

const answering = (answer: (read: WorkloadRead) => WorkloadResult) => ({
  access: everyCluster,
  reader: { read: async (read: WorkloadRead) => answer(read) },
});
const images = (version: string) => ({ images: [{ kind: "image", name: "app", version } as const] });

test("tags: each stage has the tag that ran, and never the one whose key the chart does not read", async () => {
  // These are the tags that kubectl showed during the recording, for each deployment id in turn. The last one stayed.
  const ran: Record<string, string[]> = { dev: ["1.0.0", "1.1.0", "1.2.0"], stg: ["1.0.0", "1.1.0"], prod1: ["1.0.0", "1.1.0"] };
  const ids = new Map<string, Set<string>>();
  const workloads = answering(({ purpose, cluster: { name }, deployment }) => {
    ids.set(name, (ids.get(name) ?? new Set<string>()).add(deployment.deploymentId));
    return purpose === "cause" ? {} : images(ran[name]!.slice(0, ids.get(name)!.size).at(-1)!);
  });
  const { historiesAt, requests } = await besideGitea({ name: "tags", workloads, hasOrdinaryCharts: true }, "divided");
  const status = askHistory("status", historiesAt());
  expect(columnsOf(status, "STAGE", "VERSION")).toEqual([
    "dev | chart shop 0.1.0, app:1.2.0",
    "test | chart shop 0.1.0, app:1.1.0",
    "prod | chart shop 0.1.0, app:1.1.0",
  ]);
  const comments = requests
    .filter((it) => it.request.url.includes("comments") && it.event === "GitRepoReady")
    .map((it) => JSON.stringify(it.request.body));
  expect(comments.join()).toContain(": app `1.1.0` → `1.2.0`");
  expect(comments.join()).not.toContain("1.4.0");
});

const crashed = recordedObjects("crash").filter((it) => it.kind === "Pod");
const crashing = answering(({ purpose, cluster, deployment }) =>
  purpose === "images"
    ? images(deployment.deploymentId.slice(2, 8))
    : {
        cause: findPodCause({ kind: "Deployment", namespace: "shop", name: "web" }, crashed, {
          cluster: cluster.name,
          hasSecretValues: false,
        }),
      },
);

/** Each outcome of each destination with its time, and the final state. A new text for the same outcome is omitted. */
function verdictsIn({ requests, rows, heads }: BesideGitea) {
  const outcomes = requests.filter((it) => !/Deploying|Waiting|Warning/.test(it.event));
  const streams = Map.groupBy(outcomes, (it) => `${it.destination} ${it.gitRepo} ${it.target}`);
  return {
    streams: Object.fromEntries(
      [...streams].map(([name, all]) => [
        name,
        all
          .filter((it, index) => it.event !== all[index - 1]?.event || it.commit !== all[index - 1]?.commit)
          .map((it) => `${it.ms} ${it.event} ${it.commit}`),
      ]),
    ),
    // The version that is deployed instead comes from the workloads.
    rows: JSON.stringify(rows).replaceAll(/\w[\w.]*\)? is deployed/g, ""),
    heads: Object.values(heads).flatMap((it) => Object.values(it).map((status) => status.split(":")[0])),
  };
}

test.each(["soon", "crash", "loop", "sts"])("%s: on a real Fleet, a cause changes no verdict and no time", async (name) => {
  const explained = await besideGitea({ name, workloads: crashing }, "audit", "slack");
  expect(JSON.stringify(explained.requests.filter((it) => it.destination === "slack"))).toContain("web crashes");
  expect(verdictsIn(explained)).toEqual(verdictsIn(await besideGitea(name, "audit", "slack")));
});

test("fed: the images of a bundle with values from a Secret are not read", async () => {
  const purposes: string[] = [];
  await besideGitea({ name: "fed", workloads: answering(({ purpose }) => (purposes.push(purpose), {})) });
  expect(purposes).not.toContain("images");
});
