/**
 * The project's own lint rules (oxlint JS plugin). They enforce the layout (docs/internals/code-map.md#import-order):
 *
 * - `no-effects-in-core`: under `src/core/` there is no await, clock, randomness, log, metric, network or file.
 * - `no-upward-import`: a folder ("layer") imports only from the layers before it.
 * - `no-direct-stream-change`: a stream changes only through named transitions.
 * - `no-destination-specifics`: code uses a destination's traits and the git host port, not its type or a host's client.
 * - `no-derived-app-facts`: an output reads an app's name, stage, version and health, and does not derive them.
 *
 * Every message ends with the remedy.
 */

import { posix } from "node:path";
import { checkAppFacts } from "./no-derived-app-facts.js";
import { coreLayers, edgeLayers } from "./layer-order.ts";
import { checkStreamGroups } from "./stream-groups.js";

const purePackages = new Set(["zod", "handlebars", "@handlebars/parser", "@bufbuild/cel", "@bufbuild/re2", "ipaddr.js"]);
const pureImports = new Set(["node:crypto hash", "node:zlib deflateRawSync", "node:zlib inflateRawSync"]);
const impureGlobals = new Map([
  ["Promise", "describe the work as an effect (core/delivery/stream/effect.ts) and let the engine perform it"],
  ["setTimeout", "return when to wake (`wakeAt`) and let the engine set the timer"],
  ["setInterval", "return when to wake (`wakeAt`) and let the engine set the timer"],
  ["setImmediate", "return when to wake (`wakeAt`) and let the engine set the timer"],
  ["queueMicrotask", "return an effect and let the engine perform it"],
  ["fetch", "describe the request as an effect; the edges send it through http/client"],
  ["process", "take the value as a parameter; settings.ts reads the environment"],
  ["console", "return a decision with its reason; the engine turns reasons into logs"],
  ["performance", "take `now` (milliseconds) as a parameter"],
]);
const impureMembers = new Map([
  ["Date.now", "take `now` (milliseconds) as a parameter"],
  ["Math.random", "take the random number as a parameter or derive it from a hash of the input"],
  ["crypto.randomUUID", "derive the id from its content (core/delivery/stream/webhook-id.ts)"],
]);

/** `/x/src/core/delivery/step.ts` → `src/core/delivery/step.ts`; a test file's own path too. */
function pathInRepository(filename, cwd) {
  const relative = filename.startsWith(cwd) ? filename.slice(cwd.length + 1) : filename;
  return relative.replaceAll("\\", "/");
}

function isTest(path) {
  return path.endsWith(".test.ts");
}

function resolveImport(path, source) {
  return source.startsWith(".") ? posix.normalize(posix.join(posix.dirname(path), source)) : null;
}

const noEffectsInCore = {
  create(context) {
    const path = pathInRepository(context.filename, context.cwd);
    if (!path.startsWith("src/core/") || isTest(path)) return {};
    const report = (node, what, remedy) =>
      context.report({ node, message: `core is values in, values out: ${what}. Remedy: ${remedy}.` });
    const asynchronous = (node) => {
      if (node.async) report(node, "no async functions", "return an effect; the engine performs it and feeds back the result");
    };
    return {
      AwaitExpression: (node) => report(node, "no await", "return an effect; the engine performs it and feeds back the result"),
      FunctionDeclaration: asynchronous,
      FunctionExpression: asynchronous,
      ArrowFunctionExpression: asynchronous,
      NewExpression(node) {
        if (node.callee.name === "Date" && node.arguments.length === 0)
          report(node, "no `new Date()`", "take `now` (milliseconds) as a parameter");
      },
      MemberExpression(node) {
        const name = `${node.object.name}.${node.property.name}`;
        if (impureMembers.has(name)) report(node, `no ${name}`, impureMembers.get(name));
      },
      Identifier(node) {
        const isProperty = node.parent?.type === "MemberExpression" && node.parent.property === node && !node.parent.computed;
        const isKey =
          ["Property", "PropertyDefinition", "TSPropertySignature"].includes(node.parent?.type) && node.parent.key === node;
        const isType = node.parent?.type === "TSTypeReference";
        if (!isProperty && !isKey && !isType && impureGlobals.has(node.name))
          report(node, `no ${node.name}`, impureGlobals.get(node.name));
      },
      ImportDeclaration(node) {
        const source = node.source.value;
        const name = source
          .split("/")
          .slice(0, source.startsWith("@") ? 2 : 1)
          .join("/");
        if (source.startsWith(".") || purePackages.has(name)) return;
        if (node.specifiers.length > 0 && node.specifiers.every((it) => pureImports.has(`${source} ${it.imported?.name}`)))
          return;
        report(
          node,
          `no import of "${source}"`,
          "move the code that needs it to an edge (engine, destinations, kubernetes, hosts, http)",
        );
      },
    };
  },
};

/** The files that decide which message a verdict gets. */
const deciders = /^src\/core\/reports\/(?:commits\/reconcile-(?:stream|gate)|origins\/related-streams|apps\/report-apps)\.ts$/;

/** Returns the reason why `path` may not import `target`, or null if it may. */
function findViolation(path, target) {
  const layer = path.split("/")[1];
  const targetLayer = target.split("/")[1];
  if (target.startsWith("simulator/") && path.startsWith("src/") && !path.startsWith("src/commands/demo")) {
    return "only commands/demo, tests and bench import simulator/";
  }
  if (path.startsWith("simulator/") && target.startsWith("src/commands/"))
    return "simulator/ comes before commands/, which imports it; move the shared part to the layer that owns it";
  if (!path.startsWith("src/") || !target.startsWith("src/")) return null;
  if (targetLayer === "commands" && layer !== "commands" && layer !== "main.ts")
    return "nothing imports commands/; move the shared part to the layer that owns it";
  if (layer === "hosts" && targetLayer === "hosts") return findHostsViolation(path.split("/")[2], target.split("/")[2]);
  if (layer !== "core") return findEdgeViolation(layer, targetLayer);
  if (targetLayer !== "core")
    return `core/ imports nothing from ${targetLayer}/; declare a type in core/ and let the edge satisfy it`;
  if (deciders.test(target) && !path.startsWith("src/core/reports/"))
    return "a verdict enters core/reports in one place; call `report` of core/reports/report.ts";
  return findCoreViolation(getCoreLayer(path), getCoreLayer(target));
}

/** `src/core/delivery/sending/send-result.ts` → `delivery/sending`; a file in no layer is named by its path below `src/core/`. */
function getCoreLayer(path) {
  const inCore = path.slice("src/core/".length);
  return coreLayers.find((layer) => inCore.startsWith(`${layer}/`)) ?? inCore;
}

function findCoreViolation(layer, targetLayer) {
  const from = coreLayers.indexOf(layer);
  const to = coreLayers.indexOf(targetLayer);
  if (from === -1)
    return layer.includes("/")
      ? `core/${layer} is in no layer of the core; add it to \`coreFolders\` or \`innerLayers\` in lint/layer-order.ts`
      : null;
  return to === -1 || to > from
    ? `core/${layer} may not import core/${targetLayer}; pass the value in, or move the shared part to a layer before both`
    : null;
}

/** Only the files directly in `src/hosts/` import more than one host. */
function findHostsViolation(folder, target) {
  if (folder.endsWith(".ts") || target === folder || target === "shared") return null;
  return `hosts/${folder} may not import hosts/${target}; move the shared part to hosts/shared`;
}

const gitHubPackages = /^(@octokit\/|probot$)/;
const kindFields = new Set(["type", "destinationType"]);
const kindNames = /^(webhook|history|commitStatus|checkRun|pullRequestComment|deployment|environment|repositoryDispatch)$/;

const noDestinationSpecifics = {
  create(context) {
    const path = pathInRepository(context.filename, context.cwd);
    if (!path.startsWith("src/") || isTest(path)) return {};
    return {
      ImportDeclaration(node) {
        if (gitHubPackages.test(node.source.value) && !path.startsWith("src/hosts/github/"))
          context.report({ node, message: "Only hosts/github imports GitHub's clients. Remedy: use ports/git-host.ts." });
      },
      BinaryExpression(node) {
        const left = node.left.expression ?? node.left;
        if (kindFields.has(left.property?.name ?? left.name) && kindNames.test(node.right.value))
          context.report({
            node,
            message:
              "A destination's type is not compared. Remedy: call `getDestinationTraits` or `isOnHost` (core/destination).",
          });
      },
    };
  },
};

/** A layer that is missing from `edgeLayers` is rejected too, because it could otherwise import anything. */
function findEdgeViolation(layer, targetLayer) {
  if (layer.endsWith(".ts") || targetLayer === "core") return null;
  const from = edgeLayers.indexOf(layer);
  const to = edgeLayers.indexOf(targetLayer);
  if (from === -1) return `${layer}/ has no place in the order of the edges; add it to \`edgeLayers\` in lint/layer-order.ts`;
  if (to === -1)
    return `${targetLayer} is in no layer that ${layer}/ may import; move the shared part to a layer before ${layer}/`;
  return to > from
    ? `${layer}/ may not import ${targetLayer}/; pass the value in, or move the shared part to a layer before both`
    : null;
}

const noUpwardImport = {
  create(context) {
    const path = pathInRepository(context.filename, context.cwd);
    if (isTest(path)) return {};
    return {
      ImportDeclaration(node) {
        const target = resolveImport(path, node.source.value);
        // A parser of legacy data fills in the types of the layer that calls it.
        const isReadersType = path.startsWith("src/core/legacy/") && node.importKind === "type";
        const reason = target === null || isReadersType ? null : findViolation(path, target);
        if (reason !== null) context.report({ node, message: `${path} imports ${target}: ${reason}.` });
      },
    };
  },
};

const outsideTests = (check) => ({
  create(context) {
    const path = pathInRepository(context.filename, context.cwd);
    return isTest(path) ? {} : check(context, path);
  },
});

export default {
  meta: { name: "signalman" },
  rules: {
    "no-effects-in-core": noEffectsInCore,
    "no-direct-stream-change": outsideTests(checkStreamGroups),
    "no-upward-import": noUpwardImport,
    "no-destination-specifics": noDestinationSpecifics,
    "no-derived-app-facts": outsideTests(checkAppFacts),
  },
};
