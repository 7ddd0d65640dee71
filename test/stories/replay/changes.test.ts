import { describe, expect, test } from "vitest";
import { readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayedRequest, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import type { EventData } from "../../../src/core/event-schema/event-data.ts";
import { type BesideGitea, besideGitea } from "./beside-gitea.ts";
import { recordingsFolder, replayed } from "./replayed.ts";

const eventsOf = ({ requests }: Pick<BesideGitea, "requests">, destination: string) =>
  requests
    .filter((it) => it.destination === destination && it.commit !== "")
    .map((it) => (it.request.body as { data: EventData }).data);

/** `c37aeb9 since eb7988e: +added ~changed -removed`. */
function lineOf({ commit, lastDeployedCommit, rollout: { changes } }: EventData): string {
  const lists = { "+": changes?.added, "~": changes?.changed, "-": changes?.removed };
  const names = Object.entries(lists).flatMap(([sign, list = []]) =>
    list.map((it) => `${sign}${it.name}${it.keepsResources ? " (kept)" : ""}`),
  );
  const since = lastDeployedCommit === "" ? "" : ` since ${lastDeployedCommit.slice(0, 7)}`;
  return `${commit.slice(0, 7)}${since}: ${changes === null ? "not known" : names.join(" ")}`;
}

describe("what a real Fleet's commits changed", () => {
  test("keep: a removed bundle and a deleted GitRepo keep their resources, and the links lead to Gitea", async () => {
    const events = eventsOf(await besideGitea("keep", "audit"), "audit");
    expect(events.map(lineOf)).toEqual([
      "eb7988e: +keep-app +keep-old",
      "c37aeb9 since eb7988e: -keep-old (kept)",
      "a44e971 since c37aeb9: ~keep-app",
      "a44e971: -keep-app (kept)",
    ]);
    const [first, second] = events;
    expect(first).toMatchObject({ commitUrl: `https://gitea.example.com/acme/keep/commit/${first?.commit}`, compareUrl: "" });
    expect(second?.compareUrl).toBe(`https://gitea.example.com/acme/keep/compare/${first?.commit}...${second?.commit}`);
  });

  test("canary: a change to staging's values does not count as a change to production", async () => {
    const events = eventsOf(await besideGitea("canary", "stages"), "chat").filter((it) => it.commit.startsWith("60ef9cf"));
    expect(Object.fromEntries(events.map((it) => [it.target.name, lineOf(it)]))).toMatchObject({
      staging: "60ef9cf since 43f8dbb: ~canary-app",
      prod: "60ef9cf since 43f8dbb: ",
    });
  });

  test("button: the failed commit is the previous one, but not the last deployed, and its revert is a recovery", async () => {
    const events = eventsOf(await besideGitea("button", "audit"), "audit");
    expect(events.slice(1).map(lineOf)).toEqual(["5d42740 since 665b921: ~button-app", "373fd15 since 665b921: ~button-app"]);
    expect(events[2]?.previousCommit).toBe(events[1]?.commit);
    expect(events[2]?.summary).toBe("fleet-default/button: recovered: 373fd15 deployed to 1/1 clusters");
  });

  test("the version and keepResources of a cluster's own options count", async () => {
    const withOptions = (object: unknown) => {
      const { kind, spec, metadata } = object as { kind: string; spec: object; metadata: { labels?: Record<string, string> } };
      if (kind === "Bundle") return { ...(object as object), spec: { ...spec, keepResources: false } };
      if (kind !== "BundleDeployment") return object;
      const version = metadata.labels?.["fleet.cattle.io/commit"]?.startsWith("a44e971") === true ? "1.1.0" : "1.0.0";
      const options = { helm: { version }, keepResources: true };
      return { ...(object as object), spec: { ...spec, options, stagedOptions: options } };
    };
    const played = await replayed("beside-gitea/keep.jsonl.gz", {
      timing: { settle: "5s", maxHold: "1s" },
      as: (it) => ({
        ...it,
        changes: it.changes.map((one) => ({ ...one, object: withOptions(one.object) })),
      }),
    });
    expect(eventsOf(played, "hook").map((it) => it.rollout.changes)).toMatchObject([
      { added: [{ chartVersion: { before: "", after: "1.0.0" }, keepsResources: false }, {}] },
      { removed: [{ chartVersion: { before: "1.0.0", after: "" }, keepsResources: true }] },
      { changed: [{ chartVersion: { before: "1.0.0", after: "1.1.0" }, keepsResources: false }] },
    ]);
  });

  test("a HelmOp's versions are named, and it has no links", async () => {
    const recording = await readRecording(`${recordingsFolder}/helmops/0.16.1-pinned-target.jsonl.gz`);
    const spec = { helmOps: {}, destinations: [{ name: "chat", webhook: { url: "https://hooks.example.com/x" } }] };
    const metadata = { name: "charts", namespace: "fleet-default" };
    const notifications = [{ apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec }];
    const requests: ReplayedRequest[] = [];
    await replayRecording({ recording, commits: [], notifications }, (it) => requests.push(it));
    const events = eventsOf({ requests }, "chat");
    expect(events.map((it) => it.rollout.changes?.changed[0]?.chartVersion)).toEqual([
      undefined,
      { before: "1.0.0", after: "1.0.0, 1.1.0" },
      { before: "1.0.0, 1.1.0", after: "1.1.0" },
    ]);
    expect(events.map((it) => it.commitUrl + it.compareUrl)).toEqual(["", "", ""]);
  });
});
