import { trickle } from "./figures/trickle.ts";
import { writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { hasRealServer } from "./api-server.ts";
import { compiledProgram } from "./compiled.ts";
import type { Figure, FigureResult } from "./figure.ts";
import { aged } from "./figures/aged.ts";
import { manyBundles, mostBundles } from "./figures/bundles.ts";
import { burst, largeBurst } from "./figures/burst.ts";
import { deadReceiver } from "./figures/dead-receiver.ts";
import { doctor } from "./figures/doctor.ts";
import { latency } from "./figures/latency.ts";
import { growth } from "./figures/growth.ts";
import { history } from "./figures/history.ts";
import { monorepo } from "./figures/monorepo.ts";
import { overrides } from "./figures/overrides.ts";
import { push } from "./figures/push.ts";
import { scale } from "./figures/scale.ts";
import { simulate } from "./figures/simulate.ts";
import { slowReceivers } from "./figures/receivers.ts";
import { start } from "./figures/start.ts";
import { describeMachine } from "./machine.ts";
import { renderTable } from "./table.ts";

/**
 * `npm run bench`: measures the figures of the design, each with its baseline (floor), and prints one table.
 * - --only latency,burst: measures only these figures
 * - --json FILE: also writes the results as JSON
 * - --quick: uses tiny sizes and takes a few seconds, to check that the bench still runs
 * - --simulated: uses the simulated API server, even if a real one is available
 */
const figures: readonly Figure[] = [
  latency,
  burst,
  largeBurst,
  slowReceivers,
  deadReceiver,
  monorepo,
  push,
  aged,
  history,
  manyBundles,
  mostBundles,
  trickle,
  scale,
  doctor,
  growth,
  overrides,
  start,
  simulate,
];

const { values } = parseArgs({
  options: {
    only: { type: "string", default: "" },
    json: { type: "string" },
    quick: { type: "boolean", default: false },
    simulated: { type: "boolean", default: false },
  },
});
const chosen = values.only === "" ? figures : values.only.split(",").map(figureNamed);
const server: "real" | "simulated" = hasRealServer() && !values.simulated && !values.quick ? "real" : "simulated";
// Compiling comes first, so that no figure includes its time.
compiledProgram();
const results: { name: string; title: string; result: FigureResult }[] = [];
for (const { name, title, run } of chosen) {
  process.stderr.write(`${name} …\n`);
  results.push({ name, title, result: await run({ isQuick: values.quick, server }) });
}
const report = { machine: describeMachine(), server, isQuick: values.quick, results };
process.stdout.write(renderTable(report));
if (values.json !== undefined) writeFileSync(values.json, `${JSON.stringify(report, null, 2)}\n`);

function figureNamed(name: string): Figure {
  const figure = figures.find((it) => it.name === name);
  if (figure !== undefined) return figure;
  console.error(
    `--only ${JSON.stringify(name)}: there is no such figure; allowed are ${figures.map((it) => it.name).join(", ")}.`,
  );
  process.exit(2);
}
