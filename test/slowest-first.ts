import { BaseSequencer, type TestSpecification } from "vitest/node";

/** The slowest files of each suite, longest first. */
const slowest = [
  "test/scenarios/scenarios.test.ts",
  "test/replay/recordings.test.ts",
  "test/simulation/owners.slow.test.ts",
  "test/faults/github-app.test.ts",
  "test/random-stories/random.slow.test.ts",
  "test/pull-requests/histories.test.ts",
  "test/pull-requests/requests.slow.test.ts",
  "test/bundles/many.slow.test.ts",
  "test/apps/sabotage.slow.test.ts",
  "test/faults/github-token.test.ts",
  "test/contract/git-host.real.test.ts",
  "test/e2e/pull-requests.test.ts",
  "test/e2e/chaos.test.ts",
];

/** In a new clone, Vitest begins with the largest files. A small, slow one would then run at the end, beside an idle core. */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const first = slowest.flatMap((path) => files.filter(({ moduleId }) => moduleId.endsWith(path)));
    return [...new Set([...first, ...(await super.sort(files))])];
  }
}
