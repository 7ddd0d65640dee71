/**
 * `one-answer`: the judge says what an app is called, where it runs, in which version, and whether it is healthy. An output reads
 * that, and does not work it out again. Only the wiring knows the room that reads workloads.
 */

/** The judge makes the verdicts on bundles, and `core/workloads` adds their Pods' causes. */
const makers = /^src\/core\/(?:app|fleet|verdict|workloads)\//;

/** The names that only the makers use, each with what it answers and with the one other file that may use it. */
const answers = new Map([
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
export function checkOneAnswer(context, path) {
  if (!path.startsWith("src/")) return {};
  const isOutput = /^src\/(?:core|commands)\//.test(path) && !makers.test(path);
  const refuse = (node, what) =>
    context.report({
      node,
      message: `no output works out ${what} by itself. Remedy: read it from the verdict, or ask core/app.`,
    });
  const check = (node, name) => {
    const [what, exception] = answers.get(name) ?? [];
    if (isOutput && what !== undefined && path !== exception) refuse(node, what);
  };
  return {
    ImportSpecifier: (node) => check(node, node.imported.name),
    MemberExpression(node) {
      check(node, node.property.name);
      if (isOutput && node.object.name === "bundle" && node.property.name === "failed") refuse(node, "a bundle's verdict");
    },
    Property(node) {
      if (node.parent.type === "ObjectPattern") check(node, node.key.name);
      else if (isOutput && node.key.name === "isProduction" && ["Literal", "UnaryExpression"].includes(node.value.type))
        refuse(node, "whether a stage is production");
    },
    ImportDeclaration(node) {
      if (node.source.value.includes("/workloads/") && !path.includes("/workloads/") && !workloadsWiring.has(path))
        context.report({
          node,
          message: "only the wiring knows how workloads are read. Remedy: take the cause from the verdict.",
        });
    },
  };
}
