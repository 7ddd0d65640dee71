import type { RepositoryTruth, TrueCommit } from "../../../simulator/simulation/repository-truth.ts";
import type { BundleOutcome, FleetTree, RolloutStrategy } from "../../../simulator/world/fleet-content.ts";

interface NewCommit {
  readonly sha: string;
  readonly parents: readonly string[];
  readonly options: ReadonlyMap<string, string>;
  readonly reverted: TrueCommit | null;
  readonly labels: Readonly<Record<string, string>>;
}

/**
 * The first parent's tree, with new content in the folders that `at` names. A revert returns to the tree before its commit.
 * `for STAGE,…` changes only the values of those stages.
 */
export function treeOf(repository: RepositoryTruth, { sha, parents: [parent], options, reverted, labels }: NewCommit): FleetTree {
  if (reverted !== null) return repository.commit(reverted.parents[0] ?? "").tree;
  const outcome = options.get("outcome") ?? "ok";
  const tree = new Map(parent === undefined ? [] : repository.commit(parent).tree);
  if (outcome === "same" && parent !== undefined) return tree;
  const kind = (outcome === "same" ? "ok" : outcome) as BundleOutcome["kind"];
  const result = { kind, message: `it is ${kind}` };
  const values = listOf(options, "for").map((stage) => ({
    matchLabels: { stage },
    values: sha,
    outcome: result,
  }));
  for (const path of (options.get("at") ?? "web").split(",")) {
    const before = tree.get(path);
    const rollout = rolloutOf(options) ?? before?.rollout;
    const content = { labels, manifest: `${path} ${sha} ${kind}`, outcome: result, ...(rollout && { rollout }) };
    tree.set(path, before && values.length > 0 ? { ...before, options: [...values, ...(before.options ?? [])] } : content);
  }
  for (const path of listOf(options, "drops")) tree.delete(path);
  return tree;
}

/** The values of an option such as `drops web,api`; none if the option is absent. */
function listOf(options: NewCommit["options"], name: string): readonly string[] {
  return options.get(name)?.split(",") ?? [];
}

/** `atOnce N`: Fleet lets N clusters be unavailable. `partitions a,b`: one for each stage, in this order. */
function rolloutOf(options: NewCommit["options"]): RolloutStrategy | undefined {
  const partitions = options
    .get("partitions")
    ?.split(",")
    .map((name) => ({ name, maxUnavailable: 1, selector: { key: "stage", operator: "In", values: [name] } }) as const);
  if (!options.has("atOnce")) return partitions && { partitions };
  return { maxUnavailable: Number(options.get("atOnce")), ...(partitions && { partitions }) };
}
