import { workload } from "../../../simulator/world/fleet-tree-of-files.ts";
import type { Brief } from "../../../src/core/event-schema/brief-data.ts";
import { everyCluster } from "../../support/workloads/downstream.ts";
import { type Estate, type EstateOptions, startEstate } from "./estate.ts";

export const app = (name: string, image: string, ...sidecars: readonly string[]) => ({
  [`apps/${name}/fleet.yaml`]: "{}\n",
  [`apps/${name}/main.yaml`]: workload(name, image, ...sidecars),
});
export const one = app("web", "shop:2.4.0");
export const several = { ...one, ...app("pay", "pay:1") };
export const layouts = [
  ["one bundle", one],
  ["several bundles", several],
] as const;
export const typo = app("web", "shop:2.4.l");
export const cause = "image shop:2.4.l cannot be pulled: not found (seen on c1)";
export const failsMs = 1_500_000;
export const plain = (text: string) => text.replaceAll(/[\\\u200b\u2060]/g, "");

/** An estate that has a webhook for all events of a rollout, and records each write to the git host. */
export async function start(options: EstateOptions) {
  const it = await startEstate({ workloadAccess: everyCluster, ...options });
  const events = ["GitRepoDeploying", "GitRepoWaiting", "GitRepoReady", "GitRepoFailed", "GitRepoDegraded"];
  await it.stage.notify("audit", { destinations: [{ name: "audit", events, webhook: { url: it.stage.receiverUrl } }] });
  const writes: { ms: number; state?: string; description?: string; body?: string }[] = [];
  it.stage.front = ({ url, body }, pass) => {
    if (body !== "" && !url.pathname.includes("graphql")) writes.push({ ms: it.now(), ...JSON.parse(body) });
    return pass();
  };
  const bodies = () =>
    it.stage.webhooks.map(
      (body) =>
        JSON.parse(body) as { brief?: Brief; type: string; timestamp: string; data?: { summary: string; rollout: object } },
    );
  return {
    ...it,
    writes,
    description: () => writes.findLast((write) => write.description)?.description,
    events: () => bodies().filter((body) => body.data !== undefined),
    chat: () => bodies().flatMap((body) => body.brief ?? []),
    board: () =>
      JSON.stringify(
        it.stage.histories.all.flatMap((whole) => [whole, ...(whole.bundles ?? [])].map((own) => own.current.cause)),
      ),
  };
}

/** Merges, and waits until the first cluster has the Pods. */
export async function apply(it: Estate, files: Record<string, string>): Promise<void> {
  const { sha } = await it.merge("Change", files, 0);
  while (![...it.stage.fleet.runs("c1", "house").values()].some((live) => live.sha === sha)) await it.stage.pass(500);
}

export const seen = (text: string) =>
  plain(text).replaceAll(/\((?:[^()]*: )?seen on c[12](?:, also on c[12])?\)/g, "(seen on c1)");
