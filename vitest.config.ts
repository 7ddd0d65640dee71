import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { SlowestFirst } from "./test/slowest-first.ts";

/** Tests that put nock or a stub between the product and the network, which every other file of the same process would feel. */
const withNock = [
  "src/commands/enterprise-host.test.ts",
  "src/destinations/{commit-status,commit-status-refused,pull-request-comment}.test.ts",
  "src/hosts/git-reader.test.ts",
  "src/hosts/github/{outcome,start-github,token-clients}.test.ts",
];

/** Random inputs, worlds and replays: minutes of computing, which `.ci/run` has and `npm test` has not. */
const histories = [
  "simulator/world/git-history.test.ts",
  "src/core/template/handlebars-oracle.test.ts",
  "src/core/delivery/storage/packing.test.ts",
  "test/{notifications/smuggling,tidy/lint}.test.ts",
  "test/scenarios/{many-commits,written-bytes}.test.ts",
  "test/{properties,pull-requests,replay,simulation,truth}/**/*.test.ts",
];

/** Slow tests with limits in real time. `.ci/run` does not run them with a low priority, as it does `histories`. */
const timed = [
  "simulator/{main,story/demo-story}.test.ts",
  "src/{main,commands/render/render-trial,core/template/fuzz}.test.ts",
  "src/hosts/{github/authorities,gitlab/git}.test.ts",
  "test/contract/{git-host,recordings}.simulated.test.ts",
];

/** As slow as `histories`. These wait for the product's dynamic imports, which only Vite can see. */
const faults = ["test/faults/**/*.test.ts"];

/** Suites that need more than Node. */
const withPrograms = ["test/{alerts,e2e,node,package,page}/**", "test/deploy/chart/**", "test/contract/**/*.real.test.ts"];

/** With a low priority, a test can take ten times as long. These limits only end one that hangs. */
const patient = { testTimeout: 1_500_000, hookTimeout: 600_000 };

const setupFiles = ["test/seed-properties.ts"];

/** Node runs the source itself, as in the product. Through Vite, each use of an import is a getter, and the core takes half again as long. */
const experimental = { viteModuleRunner: false, nodeLoader: false };

// The workers, and the processes that tests start, then strip the types of each file only once. bin/signalman has the same cache.
process.env["NODE_COMPILE_CACHE"] ??= join(import.meta.dirname, "node_modules/.cache/signalman");

export default defineConfig({
  test: {
    // Vitest would leave one core to itself, which it hardly uses.
    maxWorkers: "100%",
    sequence: { sequencer: SlowestFirst },
    // The default is one second, and a busy machine can stand still for that long.
    expect: { poll: { timeout: 15_000 } },
    projects: [
      {
        test: {
          name: "unit",
          include: ["{src,simulator,test,bench,lint}/**/*.test.ts"],
          exclude: ["**/node_modules/**", ...withPrograms, ...withNock, ...histories, ...timed, ...faults],
          // The files of a process share their modules: to load them anew for each file takes half of the time.
          isolate: false,
          experimental,
          setupFiles,
          testTimeout: 20_000,
        },
      },
      {
        test: {
          name: "nock",
          include: withNock,
          experimental: { ...experimental, nodeLoader: true },
          setupFiles,
          testTimeout: 20_000,
        },
      },
      { test: { name: "histories", include: histories, isolate: false, experimental, setupFiles, ...patient } },
      { test: { name: "faults", include: faults, isolate: false, ...patient } },
      { test: { name: "timed", include: timed, isolate: false, experimental, setupFiles, testTimeout: 240_000 } },
      {
        test: {
          name: "e2e",
          include: ["test/e2e/**/*.test.ts", "test/contract/**/*.real.test.ts"],
          testTimeout: 300_000,
          hookTimeout: 300_000,
          // Each file has servers of its own, and mostly waits for real time to pass. Three files would keep two cores busy.
          maxWorkers: 2,
        },
      },
      {
        // On a real one-node Kubernetes: see test/node/README.md.
        test: {
          name: "node",
          include: ["test/node/**/*.test.ts"],
          // Some tests build the image, which takes minutes on a slow machine.
          testTimeout: 420_000,
          hookTimeout: 120_000,
          fileParallelism: false,
        },
      },
      {
        // The files that `npm run release` has built, used as people use them.
        test: { name: "package", include: ["test/package/**/*.test.ts"], testTimeout: 400_000, hookTimeout: 200_000 },
      },
      {
        // The demo's page and the board in a real Chromium.
        test: {
          name: "page",
          include: ["test/page/**/*.test.ts"],
          testTimeout: 180_000,
          hookTimeout: 180_000,
          fileParallelism: false,
        },
      },
      {
        // deploy/chart in Helm itself.
        test: { name: "chart", include: ["test/deploy/chart/**/*.test.ts"], testTimeout: 30_000 },
      },
      {
        // deploy/alerts.yaml in Prometheus' own promtool.
        test: { name: "alerts", include: ["test/alerts/**/*.test.ts"], testTimeout: 30_000 },
      },
    ],
  },
});
