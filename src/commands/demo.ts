import events from "node:events";
import { setTimeout } from "node:timers/promises";
import { demoStory } from "../../simulator/story/demo-story.ts";
import { Narrator } from "../../simulator/story/narrator.ts";
import { keepBusy } from "../../simulator/story/opening-steps.ts";
import { playStory } from "../../simulator/story/play-story.ts";
import { Promises } from "../../simulator/story/promises.ts";
import { getErrorMessage } from "../core/text/error-message.ts";
import { type DemoEnvironment, startDemoEnvironment } from "./demo/start-environment.ts";
import { type CommandContext, defineCommand } from "./command.ts";

/** Most steps of the story take about 3 s. A step that takes this long is stuck. */
const stepTimeoutMs = 60_000;

/**
 * `demo`: runs Signalman as a child process against a cluster, Fleet and GitHub that this process simulates. Shows the
 * story in the terminal and on a web page, then keeps running until SIGINT so that the user can experiment. With `--once` it
 * serves no page, prints every request that GitHub, Slack and the receiver got, and exits. Exit codes: 0 if the story finished
 * and all guarantees held, or the user took over; otherwise 1.
 */
export const demoCommand = defineCommand("demo", runDemo, getErrorMessage);

/** Rejects, for example, if git is not installed. The simulated GitHub uses a real repository. */
async function runDemo({ settings: { once, port, logLevel }, stdout, stderr, signal }: CommandContext): Promise<number> {
  const print = (line: string) => void stdout.write(`${line}\n`);
  const colours = (stdout as { isTTY?: boolean }).isTTY === true;
  const environment = await startDemoEnvironment({ port: once ? null : port, logLevel, stderr, signal });
  try {
    const { world, product, page, board, kubeconfig } = environment;
    if (page !== null) print(`Page        ${page.url}  ← open this in a browser`);
    if (board !== null) print(`Board       ${board.url}`);
    print(`Kubernetes  KUBECONFIG=${kubeconfig}`);
    print(`GitHub      ${world.urls.gitHub}`);
    print(`Receiver    ${world.urls.receiver}`);
    print(`Signalman   ${product.opsUrl}/metrics (process ${product.pid})`);
    return await narrate(environment, { print, colours, signal, once });
  } finally {
    await environment.close();
  }
}

interface NarrateOptions {
  readonly print: (line: string) => void;
  readonly colours: boolean;
  readonly signal: AbortSignal;
  readonly once: boolean;
}

async function narrate(environment: DemoEnvironment, options: NarrateOptions): Promise<number> {
  const { world, board } = environment;
  const { print, colours, signal, once } = options;
  const narrator = new Narrator(world, { print, colours, now: Date.now });
  const guarantees = new Promises(world);
  const problems = await playDemoStory(environment, narrator, options);
  if (signal.aborted) return 0;
  if (problems !== null) problems.push(...guarantees.broken());
  if (once) {
    narrator.stop();
    narrator.tellRequests();
  }
  print("");
  print(formatResult(problems));
  if (once) return problems?.length === 0 ? 0 : 1;
  print("The demo runs until you press Ctrl-C. Use the page's buttons, or explore with kubectl and curl.");
  if (board !== null) print(`The board shows current versions and rollout history: ${board.url}`);
  if (!signal.aborted) await events.once(signal, "abort");
  narrator.stop();
  return problems === null || problems.length === 0 ? 0 : 1;
}

/** Runs the story and returns its problems, one line each; null if the user took over before the end. */
async function playDemoStory(
  { world, product, page, takenOver }: DemoEnvironment,
  narrator: Narrator,
  { signal }: NarrateOptions,
): Promise<string[] | null> {
  const onStep = (title: string) => {
    narrator.step(title);
    page?.step(title);
  };
  try {
    // A message that may have been sent is checked 10 s after a crash (`unknownOutcomeMs`). That is too slow for `--once`.
    const steps = demoStory(page === null ? null : () => product.crash(Date.now));
    const stop = AbortSignal.any([signal, takenOver]);
    const read = async (readingMs: number) => {
      if (page !== null) await setTimeout(readingMs, undefined, { signal: stop });
    };
    await playStory(world, steps, { onStep, read, patienceMs: stepTimeoutMs, signal: stop });
    return [];
  } catch (error) {
    return takenOver.aborted ? null : [getErrorMessage(error)];
  } finally {
    // The user may take over while the story keeps production waiting.
    keepBusy(world);
    page?.step(null);
  }
}

function formatResult(problems: readonly string[] | null): string {
  if (problems === null) return "You pressed a button, so the walkthrough has stopped.";
  if (problems.length === 0) return "The walkthrough is complete. All guarantees held.";
  return `The walkthrough failed:\n${problems.join("\n")}`;
}
