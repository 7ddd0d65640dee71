import { describe, expect, test } from "vitest";
import { busyWeeks } from "../../../test/support/samples/busy-weeks.ts";
import { commonLayout } from "../../../test/support/samples/common-layout.ts";
import { sampleFailedChange } from "../../../test/support/samples/failed-change.ts";
import { oneCluster } from "../../../test/support/samples/large-layouts.ts";
import {
  firstRolloutMs,
  sampleCommit,
  sampleHistory,
  samplePastRollout as rollout,
  samplePullRequest,
} from "../../../test/support/samples/rollout-history.ts";
import { buildGitRepoApps } from "../../core/history/queries/apps.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { type BoardAddress, toQueryString, parseBoardAddress } from "./address.ts";
import { buildViewForAddress } from "./build-view.ts";
import type { AppView, BoardView } from "./views.ts";
import { emptyLiveStatus } from "../../core/history/queries/live-status.ts";

const hourMs = 3_600_000;
const app = "fleet-default/shop";
const shown = (address: BoardAddress, ...histories: readonly RolloutHistory[]) =>
  buildViewForAddress(address, {
    apps: buildGitRepoApps(histories),
    present: emptyLiveStatus,
    now: firstRolloutMs + 50 * hourMs,
  });

test("any address survives a round trip through its query string", () => {
  const address = { app: "a/helmop/b", target: "eu & us#1", commit: "1.2.3+x" };
  expect(parseBoardAddress(new URLSearchParams(toQueryString(address)))).toEqual(address);
  expect(toQueryString({ app, target: "", commit: "abc" })).toBe("?app=fleet-default/shop&commit=abc");
});

describe("the board of 500 GitRepos", () => {
  const rollouts = [rollout(2), rollout(1)];
  let reads = 0;
  const histories = Array.from({ length: 500 }, (_, index) => ({
    ...sampleHistory({ gitRepo: `app-${index}`, rollouts: index === 499 ? [rollout(3, { outcome: "failed" })] : rollouts }),
    get rollouts() {
      reads += 1;
      return rollouts;
    },
  }));
  const board = (address: BoardAddress) => shown(address, ...histories) as BoardView;

  test("is one page with unhealthy apps first, counts all apps, and decompresses no rollouts", () => {
    const view = board({});
    const counts = [
      { state: "failed", count: 1 },
      { state: "deployed", count: 499 },
    ];
    expect([view.apps[0]?.name, view.apps.length, view.pages, view.counts, reads]).toEqual(["app-499", 150, 4, counts, 0]);
    expect(JSON.stringify(view).length / view.apps.length).toBeLessThan(600);
  });

  test("has every app on one of its pages", () => {
    const pages = Array.from({ length: 4 }, (_, index) => board({ page: String(index + 1) }));
    expect(new Set(pages.flatMap(({ apps }) => apps.map((it) => it.name))).size).toBe(500);
    expect(["0", "x", "99"].map((page) => board({ page }).page)).toEqual([1, 1, 4]);
  });

  test("is filtered by every word", () => {
    expect(board({ find: "APP-49 failed" }).apps.map((it) => it.name)).toEqual(["app-499"]);
  });
});

test("a cluster has a view of its own, and the filter finds it", () => {
  const on = (gitRepo: string, ...names: string[]) => sampleHistory({ gitRepo, clusters: names.map((name) => ({ name })) });
  const histories = [on("shop-staging", "berlin", "b", "c"), on("shop-prod", "lisbon", "b", "c"), on("pay", "lisbon", "b", "c")];
  const cells = (address: BoardAddress) =>
    (shown(address, ...histories) as BoardView).apps.map((it) => it.stages.map((one) => one.app));
  expect(cells({ cluster: "Berlin" })).toEqual([["fleet-default/shop-staging"]]);
  expect(cells({ cluster: "lisbon", find: "pay" })).toEqual([["fleet-default/pay"]]);
  expect(cells({ find: "berlin" })).toEqual([["fleet-default/shop-staging", "fleet-default/shop-prod"]]);
  expect(shown({ cluster: "rome" }, ...histories)).toMatchObject({ apps: [], clusters: ["b", "berlin", "c", "lisbon"] });
  expect(shown({ app }, ...histories)).toMatchObject({ kind: "app", name: "shop" });
});

test("an app that was added today comes first, unlike those that came with the install", () => {
  const [whole] = oneCluster(firstRolloutMs + 49 * hourMs) as [RolloutHistory];
  const added = { ...sampleHistory({ rollouts: [rollout(49)] }), bundle: { name: "platform-apps-zulip", shortName: "zulip" } };
  const { apps } = shown({}, { ...whole, bundles: [...(whole.bundles ?? []), added] }) as BoardView;
  expect([apps[0]?.name, apps.filter((it) => it.hasChangedToday).length]).toEqual(["zulip", 1]);
});

test("a namespace may also be that of the GitRepo", () => {
  const histories = ["team-a", "team-b"].map((namespace) => sampleHistory({ namespace }));
  expect(shown({ namespace: "team-b" }, ...histories)).toMatchObject({
    apps: [{ namespace: "team-b" }],
    namespaces: ["team-a", "team-b"],
  });
});

test("a cell of a monorepo's app never shows the title of another app's commit", () => {
  const { current, running } = sampleHistory();
  const lastChange = { number: 1, commit: sampleCommit(1), title: "Add wish lists", author: "dana", url: "" };
  for (const own of [{ lastChange }, {}]) {
    const head = { title: "Take cards", ...own };
    const history = sampleHistory({
      paths: ["shop"],
      current: { ...current, ...head },
      running: running && { ...running, ...head },
    });
    const text = JSON.stringify(shown({}, history));
    expect([text.includes("Take cards"), text.includes("Add wish lists")]).toEqual([false, "lastChange" in own]);
  }
});

test("a period lists its own rollouts, and draws what ran at its beginning", () => {
  const rollouts = [rollout(40), rollout(3, { outcome: "failed" }), rollout(2), rollout(1)];
  const [stage] = (shown({ app, period: "24h" }, sampleHistory({ rollouts })) as AppView).stages;
  expect([stage?.rollouts, stage?.before].map((some) => some?.map((it) => it.title))).toEqual([
    ["Change 40 (#40)"],
    ["Change 3 (#3)", "Change 2 (#2)"],
  ]);
});

describe("the link of a status", () => {
  const rollouts = [
    rollout(5, { commit: sampleCommit(1), rolledBackFrom: sampleCommit(3), pullRequests: [] }),
    rollout(3, { outcome: "rolledBack", pullRequests: [samplePullRequest(2), samplePullRequest(3)] }),
    rollout(1),
  ];
  const base = sampleHistory({ rollouts });
  const history = { ...base, current: { ...base.current, commit: sampleCommit(9) } };
  const at = (number: number) => shown({ app, commit: sampleCommit(number) }, history);

  test("leads to the newest rollout of its commit, and an earlier one has an address of its own", () => {
    expect(at(1)).toMatchObject({ rollout: rollouts[0], isCurrent: true, ranUntilMs: undefined });
    const { older = {} } = at(3) as { older?: BoardAddress };
    expect(shown(older, history)).toMatchObject({ rollout: rollouts[2], isCurrent: false, ranUntilMs: rollouts[1]?.deployedMs });
  });

  test("leads to the rollout that included a commit which Fleet skipped", () => {
    expect(at(2)).toMatchObject({ commit: sampleCommit(2), rollout: rollouts[1] });
  });

  test("leads to the stage if the commit changed nothing", () => {
    expect(at(9)).toMatchObject({ rollout: null, isCurrent: true, older: { commit: sampleCommit(1) } });
  });

  test("may be shortened", () => {
    expect(shown({ app, commit: sampleCommit(3).slice(0, 7).toUpperCase() }, history)).toMatchObject({ rollout: rollouts[1] });
  });

  test.each([
    [{ app, commit: sampleCommit(7) }, /^No rollout found for \w{7}$/, { app }],
    [{ app, target: "prod", commit: sampleCommit(1) }, /Target not found/, { app }],
    [{ app: "fleet-default/shpo" }, /^No history for/, { app }],
    [{ app: "???" }, /^No history for/, {}],
  ])("explains what was not found, and links to an alternative: %j", (address, title, onward) => {
    const view = shown(address, history);
    expect(view.kind === "nothing" && [view.title, view.link?.address]).toEqual([expect.stringMatching(title), onward]);
  });
});

describe("a name without its namespace", () => {
  const histories = [...commonLayout(firstRolloutMs, { healthyCount: 4 }), ...busyWeeks(firstRolloutMs)];

  test.each([
    ["Cert_Manager", "cert-manager"],
    ["platform-apps-basket", "basket"],
    ["PLATFORM", "platform"],
    ["website-prod", "website"],
    ["Fleet-Default/Website", "website"],
    ["postgres", "helmop/postgres"],
    ["helmop/postgres-prod", "helmop/postgres"],
  ])("%s leads to %s", (asked, name) => {
    expect(shown({ app: asked }, ...histories)).toMatchObject({ kind: "app", name });
  });

  test("offers choices that each lead to one app, and keep the commit", () => {
    const view = shown({ app: "shop", target: "dev", commit: sampleCommit(415) }, ...histories);
    expect(view.kind === "nothing" && view.choices?.map((it) => shown(it.address, ...histories))).toMatchObject([
      { kind: "rollout", stage: { bundle: "platform-apps-shop" } },
      { kind: "rollout", stage: { app } },
    ]);
  });

  test("is reported as unknown", () => {
    expect(shown({ app: "baskte" }, ...histories)).toMatchObject({
      title: "No history for baskte",
      link: { address: { app: "basket" } },
    });
  });
});

test("configuration is not folded if it fails, excludes a cluster, or is all there is", () => {
  const rules = { gitRepo: "rules", repo: "", bundle: { name: "rules", shortName: "rules", isConfiguration: true } } as const;
  const folds = (changes: Partial<RolloutHistory>, others = [sampleHistory()]) =>
    (shown({}, sampleHistory({ ...rules, ...changes }), ...others) as BoardView).apps.some((it) => it.isFolded);
  expect(folds({})).toBe(true);
  expect(folds({ rollouts: [rollout(1, { outcome: "failed" })] })).toBe(false);
  expect(folds({ clusters: [{ name: "tokyo", isBehind: true }] })).toBe(false);
  expect(folds({}, [])).toBe(false);
});

test("an app that only one stage's GitRepo has is in that stage", () => {
  const histories = commonLayout(firstRolloutMs, { healthyCount: 2, isCalm: true }).map((it, index) => ({
    ...it,
    target: "",
    gitRepo: `house-${it.target}`,
    bundles: it.bundles?.slice(Math.sign(index)),
  }));
  expect(shown({ find: "accounts" }, ...histories)).toMatchObject({ apps: [{ stages: [{ name: "dev" }] }] });
});

test("a GitRepo that is stuck gets one warning, though all its bundles are deployed", () => {
  const stuck = { state: "waiting", cause: "Paused" } as const;
  const histories = commonLayout(firstRolloutMs, { isCalm: true }).map((it) => ({ ...it, current: { ...it.current, ...stuck } }));
  expect(shown({}, ...histories)).toMatchObject({ caveats: [{ text: "platform is waiting: Paused" }] });
});

test("the filter finds an app by the version that still runs after a failure", () => {
  expect((shown({ find: "2.4.1" }, sampleFailedChange()) as BoardView).apps).toHaveLength(1);
});
