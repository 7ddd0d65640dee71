import type { StoredHistory } from "../../src/core/history/stored-history.ts";
import { apps, failsMs, type OnCall, shipped, startOnCall } from "../stories/apps/on-call.ts";
import { bundles, withoutBundle } from "../stories/bundles/estate.ts";
import { everyCluster } from "../support/workloads/downstream.ts";

const image = (app: string, name: string) => bundles({ [`apps/${app}`]: name });
const removed = (app: string) => withoutBundle(`apps/${app}`);
const names = ["cart", "disks", "mail", "pay", "radio", "wiki"];

/**
 * Takes six apps in two stages through every App event, with statuses by app, a pager and a chat that edits its messages. Alerts
 * are still open when it finishes. `onHistory` receives each history that is written.
 */
export async function playAppStory(onHistory: (kept: StoredHistory) => void): Promise<void> {
  const options = { files: apps(...names), status: { scope: "apps" }, workloadAccess: everyCluster };
  await using it = await startOnCall(options, { thread: shipped("slack-one-message") });
  const { store } = it.stage.histories;
  const update = store.update.bind(store);
  store.update = (place, change, signal) => {
    const noted: typeof change = (before) => {
      const kept = change(before);
      if (kept !== null) onHistory(kept);
      return kept;
    };
    return update(place, noted, signal);
  };
  await changeApps(it);
  await breakApps(it);
}

async function changeApps(it: OnCall): Promise<void> {
  await it.merge("Cart", image("cart", "acme/cart:2"));
  it.stage.fleet.setRevision("house", it.first);
  await it.pass();
  it.stage.fleet.setRevision("house", "");
  await it.pass();
  await it.host.git.commit(image("disks", "slow/disks:2"), { message: "Push" });
  await it.publish();
  await it.pass();
  await it.merge("No radio", removed("radio"), failsMs);
  await it.merge("Hello", { "README.md": "Hello\n" });
}

async function breakApps(it: OnCall): Promise<void> {
  await it.merge("Tidy", { "apps/cart/fleet.yaml": "labels2: [\n" }, failsMs);
  await it.merge("Mend", { "apps/cart/fleet.yaml": "{}\n" }, failsMs);
  for (const isHealthy of [false, true]) {
    for (const app of ["cart", "mail"]) it.setHealthy(app, "c2", isHealthy);
    await it.pass();
  }
  it.setWhole("wiki", "c2", false);
  await it.merge("Wrong tag", image("pay", "nowhere/pay:2"), failsMs);
  await it.merge("Cart beside them", image("cart", "acme/cart:3"), failsMs);
}
