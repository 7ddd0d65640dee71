import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { patienceMs } from "./test/patience.ts";
import { SlowestFirst } from "./test/slowest-first.ts";

/** Tests that put nock or a stub between the product and the network, which would affect every other file in the same process. */
const withNock = [
  "src/commands/enterprise-host.test.ts",
  "src/destinations/{commit-status,commit-status-rejected,pull-request-comment}.test.ts",
  "src/hosts/git-reader.test.ts",
  "src/hosts/github/{outcome,start-github,token-clients}.test.ts",
];

/** Whole stories under the virtual clock. They take minutes, so `npm run check` runs them and `npm test` does not. */
const stories = [
  "test/stories/{apps,bundles,edits,mishaps,pull-requests,random-worlds,stages,replay/truth}/*.test.ts",
  "test/stories/replay/recordings.test.ts",
];

/**
 * Large sizes, sabotages, random inputs, failing requests, and the replays of a recording for one subject. Only `.ci/run` runs
 * these.
 */
const slow = [
  "{src,simulator,test}/**/*.slow.test.ts",
  "test/stories/failing-requests/*.test.ts",
  "test/modules/properties/*.test.ts",
  "test/stories/replay/!(recordings).test.ts",
];

/** Suites that need more than Node. */
const withPrograms = [
  "test/e2e/*.test.ts",
  "test/e2e/{main-job,page}/**",
  "test/node/**",
  "test/repository/{alerts,package}/**",
  "test/repository/deploy/chart/**",
  "test/e2e/contract/**/*.real.test.ts",
];

const setupFiles = ["test/seed-properties.ts", "test/use-git-launcher.ts"];

/**
 * Node runs the source directly, as in the product. With Vite, each use of an import is a getter, and the core takes 50% longer.
 */
const experimental = { viteModuleRunner: false, nodeLoader: false };

// The workers, and the processes that tests start, then strip the types of each file only once. bin/signalman has the same cache.
process.env["NODE_COMPILE_CACHE"] ??= join(import.meta.dirname, "node_modules/.cache/signalman");

export default defineConfig({
  test: {
    // By default Vitest reserves one core for itself, which it hardly uses.
    maxWorkers: "100%",
    sequence: { sequencer: SlowestFirst },
    expect: { poll: { timeout: patienceMs } },
    // These limits only stop a test that hangs. A wait for one event times out sooner, and reports what it was waiting for.
    testTimeout: 5 * patienceMs,
    hookTimeout: 5 * patienceMs,
    projects: [
      {
        test: {
          name: "unit",
          include: ["{src,simulator,test,bench,lint}/**/*.test.ts"],
          exclude: ["**/node_modules/**", ...withPrograms, ...withNock, ...stories, ...slow],
          // The files of a process share their modules, because reloading them for each file takes half of the time.
          isolate: false,
          experimental,
          setupFiles,
        },
      },
      {
        test: {
          name: "nock",
          include: withNock,
          experimental: { ...experimental, nodeLoader: true },
          setupFiles,
        },
      },
      { test: { name: "stories", include: stories, exclude: slow, isolate: false, experimental, setupFiles } },
      { test: { name: "slow", include: slow, isolate: false, experimental, setupFiles } },
      // The real process on a real API server and a real Gitea.
      { test: { name: "main-job", include: ["test/e2e/main-job/**/*.test.ts"], experimental } },
      {
        test: {
          name: "e2e",
          include: ["test/e2e/*.test.ts", "test/e2e/contract/**/*.real.test.ts"],
          // Each file has servers of its own, and mostly waits for real time to pass. Three files would keep two cores busy.
          maxWorkers: 2,
        },
      },
      {
        // On a real one-node Kubernetes: see test/node/README.md.
        test: {
          name: "node",
          include: ["test/node/**/*.test.ts"],
          fileParallelism: false,
        },
      },
      {
        // The files that `npm run release` has built, tested the way that users run them.
        test: { name: "package", include: ["test/repository/package/**/*.test.ts"] },
      },
      {
        // The demo's page and the board in a real Chromium.
        test: {
          name: "page",
          include: ["test/e2e/page/**/*.test.ts"],
          fileParallelism: false,
        },
      },
      {
        // deploy/chart in Helm itself.
        test: { name: "chart", include: ["test/repository/deploy/chart/**/*.test.ts"] },
      },
      {
        // deploy/alerts.yaml in Prometheus' own promtool.
        test: { name: "alerts", include: ["test/repository/alerts/**/*.test.ts"] },
      },
    ],
  },
});
