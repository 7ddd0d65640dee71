import { bundles, withoutBundle } from "../bundles/estate.ts";
import { apps } from "../apps/on-call.ts";
import { deploysMs, startWorld, type WorldOptions } from "../stages/world.ts";
import { sweptHistories } from "../../support/samples/swept-histories.ts";
import { askHistory } from "../../support/samples/ask-history.ts";

export const release = (app: string, tag = 2) => bundles({ [`apps/${app}`]: `acme/${app}:${tag}` });
export const removal = (app: string) => withoutBundle(`apps/${app}`);

/** The GitRepo's targets, which choose clusters by their label `stage`. */
export const selecting = (...stages: readonly string[]) => ({
  targets: stages.map((stage) => ({ name: stage, matchLabels: { stage } })),
});

export type Shop = Awaited<ReturnType<typeof startShop>>;

/**
 * The README's install with a chat and a pager. Cache, cart and pay run on c1 (dev) and c2 (prod), and #1 has updated pay to 2.
 */
export async function startShop(options: Partial<WorldOptions> = {}) {
  const it = await startWorld({ files: apps("cache", "cart", "pay"), stages: { c1: "dev", c2: "prod" }, ...options });
  const { fleet } = it.stage;
  for (const { name, cluster } of it.gitRepos) {
    const targets = selecting("dev", "prod").targets.map((target) => ({ ...target, ...(cluster && { clusterName: cluster }) }));
    fleet.changeGitRepo(name, { targets });
  }
  await it.pass(deploysMs);
  await it.merge("Pay", release("pay"), deploysMs);
  it.chat();
  return {
    ...it,
    fleet,
    /** Like `status`, once Signalman has marked the histories that it no longer keeps. */
    sweptStatus(gitRepo?: string) {
      const asked = sweptHistories(it.stage, it.now()).filter((history) => gitRepo === undefined || history.gitRepo === gitRepo);
      return askHistory("status", asked);
    },
    setChartFault: (fault: "serverDown" | "versionGone" | null) => fleet.mishaps.setChartFault("apps/cache", fault),
    deleteBundle: (app: string) =>
      it.gitRepos.forEach(({ name }) => fleet.mishaps.deleteBundle({ gitRepo: name, path: `apps/${app}` })),
    forceSync: () => it.gitRepos.forEach(({ name }) => fleet.forceSync(name)),
  };
}

export const payIsDeployed = ["✅ pay 2 is deployed to dev and prod", "success: pay 2 is deployed to dev and prod"];
