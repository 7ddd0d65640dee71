import { parseArgs } from "node:util";

export interface SimulateOptions {
  /** The seed of the first world. */
  readonly seed: number;
  /** The number of worlds. For a sabotage, the maximum number that run before it counts as not detected. */
  readonly runs: number;
  /** The number of failed worlds after which a thread stops. */
  readonly failuresMax: number;
  /** The number of threads; never more than the number of worlds. */
  readonly jobs: number;
  /** The name of a sabotage, "list" or "all"; "" for none. */
  readonly sabotage: string;
  readonly isTraced: boolean;
  readonly allowsKnownFaults: boolean;
}

export type SimulateCall =
  | { readonly kind: "options"; readonly options: SimulateOptions }
  | { readonly kind: "help" | "refused"; readonly text: string };

const usage = `Usage: npm run simulate -- [OPTIONS]

Plays random worlds and says whether a promise was broken in one.

  --runs N          so many worlds (default 100)
  --seed S          of the first one; the next have S+1, S+2, … (default: another one each time)
  --jobs J          divided among J threads (default 1)
  --failures F      a thread stops after F broken worlds (default 3)
  --known           names the faults of simulator/simulation/known-faults.ts, and fails only for others
  --trace           plays the world of --seed alone and tells everything that happens in it
  --sabotage NAME   breaks a rule of the product and looks for a world that shows it; "list" names them, "all" tries each
  --help            says this
`;

/** Parses the arguments of `npm run simulate`. `freshSeed` is used if they name no seed. */
export function simulateOptions(args: readonly string[], freshSeed: number): SimulateCall {
  try {
    const { values } = parseArgs({
      args: [...args],
      options: {
        runs: { type: "string", default: "100" },
        seed: { type: "string", default: String(freshSeed) },
        sabotage: { type: "string", default: "" },
        known: { type: "boolean", default: false },
        trace: { type: "boolean", default: false },
        failures: { type: "string", default: "3" },
        jobs: { type: "string", default: "1" },
        help: { type: "boolean", default: false },
      },
    });
    if (values.help) return { kind: "help", text: usage };
    const runs = values.trace ? 1 : numberOf("runs", values.runs);
    const options: SimulateOptions = {
      seed: numberOf("seed", values.seed),
      runs,
      failuresMax: numberOf("failures", values.failures),
      jobs: Math.min(numberOf("jobs", values.jobs), runs),
      sabotage: values.sabotage,
      isTraced: values.trace,
      allowsKnownFaults: values.known,
    };
    return { kind: "options", options };
  } catch (error) {
    return { kind: "refused", text: `${(error as Error).message}\n\n${usage}` };
  }
}

/** Throws a RangeError if the text is not a positive integer. */
function numberOf(name: string, text: string): number {
  const value = Number(text);
  if (Number.isSafeInteger(value) && value > 0) return value;
  throw new RangeError(`--${name} ${JSON.stringify(text)}: not a number; allowed are whole numbers from 1 on.`);
}
