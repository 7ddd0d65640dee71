import { BaseSequencer, type TestSpecification } from "vitest/node";

/** The slowest files of each suite, longest first. */
const slowest = [
  "test/stories/scenarios/scenarios.test.ts",
  "test/stories/replay/recordings.test.ts",
  "test/stories/random-worlds/owners.slow.test.ts",
  "test/stories/failing-requests/github-app.test.ts",
  "test/stories/random/random.slow.test.ts",
  "test/stories/pull-requests/histories.test.ts",
  "test/stories/pull-requests/requests.slow.test.ts",
  "test/stories/bundles/many.slow.test.ts",
  "test/stories/apps/sabotage.slow.test.ts",
  "test/stories/failing-requests/github-token.test.ts",
  "test/e2e/contract/git-host.real.test.ts",
  "test/e2e/pull-requests.test.ts",
  "test/e2e/chaos.test.ts",
];

/**
 * In a new clone, Vitest begins with the largest files. A small, slow file would then run at the end, while another core is idle.
 */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const first = slowest.flatMap((path) => files.filter(({ moduleId }) => moduleId.endsWith(path)));
    return [...new Set([...first, ...(await super.sort(files))])];
  }
}
