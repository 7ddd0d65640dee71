/**
 * `no-derived-app-facts`: the evaluation determines an app's name, stage, version and health. An output reads them, and does not
 * derive them again. Only the wiring imports the layer that reads workloads.
 */

/** These layers compute the verdicts on bundles, and `core/workloads` adds their Pods' causes. */
const producers = /^src\/core\/(?:app|fleet|verdict|workloads)\//;

/** The names that only the producers use, each with the fact that it computes and the one other file that may use it. */
const restrictedNames = new Map([
  ["alone", ["a bundle's verdict"]],
  ["splitCertainStageName", ["the stage in an app's name", "src/core/message/sentences/app-text.ts"]],
  ["findStageInPaths", ["the stage in an app's name", "src/core/message/sentences/app-text.ts"]],
  ["resolveClusterStage", ["a cluster's stage", "src/core/state/cluster-stages.ts"]],
  ["isProductionName", ["whether a stage is production"]],
  ["createNameShortener", ["a bundle's name", "src/core/reports/changes/bundles-report.ts"]],
  ["findPrimaryVersion", ["an app's version"]],
]);

const workloadsWiring = new Set([
  "src/commands/explain/read-workloads.ts",
  "src/commands/replay/replay-recording.ts",
  "src/commands/run/leader-term.ts",
  "src/core/reconcile/explain-workloads.ts",
  "src/core/state/core-effect.ts",
  "src/core/state/core-state.ts",
  "src/core/step.ts",
  "src/engine/actor.ts",
]);

/** Returns the rule's visitors for the file at `path`, which is no test. */
export function checkAppFacts(context, path) {
  if (!path.startsWith("src/")) return {};
  const isOutput = /^src\/(?:core|commands)\//.test(path) && !producers.test(path);
  const reject = (node, what) =>
    context.report({
      node,
      message: `an output may not derive ${what}. Remedy: read it from the verdict, or from core/app.`,
    });
  const check = (node, name) => {
    const [what, exception] = restrictedNames.get(name) ?? [];
    if (isOutput && what !== undefined && path !== exception) reject(node, what);
  };
  return {
    ImportSpecifier: (node) => check(node, node.imported.name),
    MemberExpression(node) {
      check(node, node.property.name);
      if (isOutput && node.object.name === "bundle" && node.property.name === "failed") reject(node, "a bundle's verdict");
    },
    Property(node) {
      if (node.parent.type === "ObjectPattern") check(node, node.key.name);
      else if (isOutput && node.key.name === "isProduction" && ["Literal", "UnaryExpression"].includes(node.value.type))
        reject(node, "whether a stage is production");
    },
    ImportDeclaration(node) {
      if (node.source.value.includes("/workloads/") && !path.includes("/workloads/") && !workloadsWiring.has(path))
        context.report({
          node,
          message: "only the wiring may import core/workloads. Remedy: take the cause from the verdict.",
        });
    },
  };
}
