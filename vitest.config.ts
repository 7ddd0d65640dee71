import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { patienceMs } from "./test/patience.ts";
import { SlowestFirst } from "./test/slowest-first.ts";

/** Tests that put nock or a stub between the product and the network, which every other file of the same process would feel. */
const withNock = [
  "src/commands/enterprise-host.test.ts",
  "src/destinations/{commit-status,commit-status-rejected,pull-request-comment}.test.ts",
  "src/hosts/git-reader.test.ts",
  "src/hosts/github/{outcome,start-github,token-clients}.test.ts",
];

/** Whole stories under the virtual clock. They take minutes, so `npm run check` has them and `npm test` has not. */
const stories = [
  "test/stories/{apps,bundles,edits,mishaps,pull-requests,random-worlds,stages,replay/truth}/*.test.ts",
  "test/stories/replay/recordings.test.ts",
];

/** Large sizes, sabotages, random inputs, failing requests, and the replays of a recording for one subject. Only `.ci/run` has these. */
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

/** Node runs the source itself, as in the product. Through Vite, each use of an import is a getter, and the core takes half again as long. */
const experimental = { viteModuleRunner: false, nodeLoader: false };

// The workers, and the processes that tests start, then strip the types of each file only once. bin/signalman has the same cache.
process.env["NODE_COMPILE_CACHE"] ??= join(import.meta.dirname, "node_modules/.cache/signalman");

export default defineConfig({
  test: {
    // Vitest would leave one core to itself, which it hardly uses.
    maxWorkers: "100%",
    sequence: { sequencer: SlowestFirst },
    expect: { poll: { timeout: patienceMs } },
    // These limits only end a test that hangs. A wait for one event ends sooner, and says what it missed.
    testTimeout: 5 * patienceMs,
    hookTimeout: 5 * patienceMs,
    projects: [
      {
        test: {
          name: "unit",
          include: ["{src,simulator,test,bench,lint}/**/*.test.ts"],
          exclude: ["**/node_modules/**", ...withPrograms, ...withNock, ...stories, ...slow],
          // The files of a process share their modules: to load them anew for each file takes half of the time.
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
        // The files that `npm run release` has built, used as people use them.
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
