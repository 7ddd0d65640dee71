import { expect, onTestFinished, test } from "vitest";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { SimulatedStage } from "./simulated-stage.ts";
import { until } from "./until.ts";

/** Two management clusters follow the repository acme/shop, and report to one GitHub and one receiver. */
async function startTwo(names: readonly [string, string]) {
  const first = await SimulatedStage.start({ env: { SIGNALMAN_NAME: names[0] } });
  const second = await SimulatedStage.start({ env: { SIGNALMAN_NAME: names[1] }, beside: first });
  onTestFinished(async () => expect([await second.stop(), await first.stop()]).toEqual([0, 0]));
  return [first, second] as const;
}

/** The preset for paging, with the stage's receiver in PagerDuty's place. */
function pagerDuty({ receiverUrl }: SimulatedStage): object {
  return { name: "pagerduty", webhook: { preset: "pagerduty", url: `${receiverUrl}/pagerduty` } };
}

const status = { name: "status", github: { commitStatus: {} } };
const comment = { name: "pr", github: { pullRequestComment: { announceFailures: false } } };

/** Creates the Notification first, so that the GitRepo's first commit is reported. */
async function follow(stages: readonly SimulatedStage[], destinations: (stage: SimulatedStage) => readonly object[]) {
  for (const it of stages) it.notify("shop", { destinations: destinations(it) });
  for (const it of stages) {
    await until("it has read the Notification", () => it.condition("shop", "Ready").startsWith("True"));
    await it.commit("shop");
    it.addGitRepo("shop");
  }
}

/** The Notification is created before its GitRepo here, so at first it correctly gets a warning that it selects none. */
function laterEvents(stage: SimulatedStage): readonly string[] {
  return stage.events("shop").filter((it) => !it.startsWith("Warning NothingSelected"));
}

test("two named installations keep their pages, streams and comments separate", async () => {
  const stages = await startTwo(["prod", "test"]);
  const [prod, testing] = stages;
  const heard = (count: number) => until(`${count} events`, () => prod.hooks("shop").length >= count);
  const pages = () => prod.hooks("pagerduty").map(({ body }) => JSON.parse(body) as { event_action: string; dedup_key: string });
  const setHealthy = async (stage: SimulatedStage, isHealthy: boolean) => {
    const before = pages().length;
    stage.fleet.setHealthy({ gitRepo: "shop", path: "app", cluster: "berlin" }, isHealthy);
    await until("PagerDuty hears of it", () => pages().length > before);
  };
  await follow(stages, (it) => [status, comment, it.webhook("shop"), pagerDuty(it)]);
  await heard(2);
  const sha = await prod.commit("shop");
  prod.pullRequest("shop", { number: 1, sha });
  await testing.commit("shop");
  await heard(4);
  // The deadline is shortened only now, because a rollout on a busy machine could miss it.
  for (const it of stages) it.patch(kinds.notification, "shop", { spec: { timing: { notReadyDeadline: "2s" } } });
  await setHealthy(prod, false);
  await setHealthy(testing, false);
  await setHealthy(testing, true);
  await heard(7);

  expect(pages().map((it) => `${it.event_action} ${it.dedup_key}`)).toEqual([
    "trigger prod/fleet/fleet-default/shop//shop-app",
    "trigger test/fleet/fleet-default/shop//shop-app",
    "resolve test/fleet/fleet-default/shop//shop-app",
  ]);

  // The receiver of docs/reference/webhooks.md drops a message whose number is not the greatest of its stream.
  const last = new Map<string, number>();
  for (const { headers, body } of prod.hooks("shop")) {
    const { stream, sequence, data } = JSON.parse(body) as { stream: string; sequence: number; data: { installation: string } };
    expect(stream).toBe(`${data.installation}/Notification/fleet-default/shop/hook:fleet-default/shop:`);
    expect(headers["signalman-stream"]).toBe(stream);
    expect(sequence).toBeGreaterThan(last.get(stream) ?? 0);
    last.set(stream, sequence);
  }
  expect(last.size).toBe(2);

  const headings = () => prod.github.comments("acme/shop", 1).map(({ body }) => body.split("\n")[1] ?? "");
  await until("both have commented", () => headings().length === 2);
  expect(
    headings()
      .map((it) => it.split(" · ")[1] ?? "")
      .toSorted(),
  ).toEqual(["prod", "test"]);
  expect(stages.flatMap((it) => [...laterEvents(it), ...it.warnings("OtherWriter")])).toEqual([]);
});

test("two unnamed installations that write one context are warned, with the remedy", async () => {
  const stages = await startTwo(["", ""]);
  const [early] = stages;
  const hasWritten = (stage: SimulatedStage, count: number) =>
    until("it has written the outcome", () => stage.product.log.filter((it) => it.includes("GitRepoReady")).length >= count);
  await follow(stages, () => [status]);
  for (const it of stages) await hasWritten(it, 1);
  // Both write the same texts, and one is always later.
  for (const it of stages) {
    await it.commit("shop");
    await hasWritten(it, 2);
  }
  await early.commit("shop");
  await until("it warns", () => laterEvents(early).length > 0);
  expect(laterEvents(early)[0]?.replace(/commit \w{7}/, "commit SHA")).toBe(
    `Warning OtherWriter: Another client also writes the status "fleet/fleet-default/shop" for GitRepo fleet-default/shop: it overwrote the status from Signalman on commit SHA. ` +
      `If two installations of Signalman report to this repository, set a different SIGNALMAN_NAME for each (chart value "name").`,
  );
  expect(early.warnings("OtherWriter", "SIGNALMAN_NAME")).not.toEqual([]);
});
