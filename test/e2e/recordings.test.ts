import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { expected, readTestRecording, Stage } from "./stage.ts";
import { until } from "./until.ts";

type Reported = ReturnType<Stage["reported"]>;

/** "Deployed before 1e1b716, which failed" names the commit that was deploying at the time, which depends on the speed. */
function withoutPace({ statuses, hooks }: Reported): Reported {
  const texts = Object.entries(statuses).map(([sha, text]) => [sha, text.replace(/(Deployed before) .*/, "$1")]);
  return { statuses: Object.fromEntries(texts), hooks };
}

/** Three times as fast as recorded: Fleet's Jobs that fail do so for longer than Signalman's 5 s then, too. */
const speed = 3;

/**
 * The speed of a play, where it differs from that of the product's timers. In this recording a pin lasts only 2 s longer than it
 * needs to settle. Played more slowly, it settles even if the product's process stands still for a moment.
 */
const slower: Readonly<Record<string, number>> = { "0.16.1-07-revision-older-then-back": 2 };

const names = [
  "0.16.1-02-second-commit",
  "0.16.1-04-job-fails-then-fix",
  "0.16.1-06-revert",
  "0.16.1-07-revision-older-then-back",
  "0.16.1-08-force-push-sibling",
  "0.16.1-14-two-bundles-one-fails-on-one-cluster",
  "0.16.1-21-gitrepo-deleted",
  "0.15.5-10-paused",
  "0.14.10-20-depends-on",
  "0.13.15-35-failed-job-deleted-by-hand",
];

let stage: Stage;
let product: ProductProcess;

beforeAll(async () => {
  stage = await Stage.start();
  product = stage.startProduct();
  await product.ready();
});
afterAll(async () => {
  const code = await product?.stop();
  await stage?.stop();
  expect(code).toBe(0);
});

/**
 * The product as a process of its own, on a real API server, gets a recording played: GitHub and the receiver end up with what `replay` said
 * they would. Compared are the last status of every commit and the webhooks in their order; the texts of pendings in between depend on the
 * pace.
 */
describe("run sends what replay predicts", () => {
  test.concurrent.each(names)("%s", async (name) => {
    const { recording, file } = await readTestRecording(name);
    const history = await stage.prepare(recording, speed);
    // A busy machine plays more slowly, and a commit may then settle that did not when it was recorded.
    const { writtenMs } = await stage.play(recording, { file, history, speed: slower[name] ?? speed, keepsPauses: true });
    const changes = recording.changes.map((it, index) => ({ ...it, ms: Math.round((writtenMs[index] ?? 0) * speed) }));
    const told = withoutPace(await expected({ ...recording, changes }));
    const isTold = () => JSON.stringify(withoutPace(stage.reported(recording)).statuses) === JSON.stringify(told.statuses);
    await until(
      "everything is reported",
      () => isTold() && stage.reported(recording).hooks.length >= told.hooks.length,
      40_000,
    ).catch(() => {});
    expect(withoutPace(stage.reported(recording))).toEqual(told);
    expect(stage.repeatedStatuses(recording)).toEqual([]);
    expect(stage.github.violations).toEqual([]);
  });
});
