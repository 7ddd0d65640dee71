import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { compiledProgram } from "../compiled.ts";
import { atLeast, atMost, type Figure } from "../figure.ts";
import { type Scale, measureScaleFloor, prepare, rolloutsOf, showReady, withStand } from "../scale.ts";
import { largeFleet } from "./scale.ts";

/** `doctor` in a large fleet in which no cluster has a stage and Signalman is not running. */
export const doctor: Figure = {
  name: "doctor",
  title: "doctor with 25,000 BundleDeployments",
  async run({ isQuick }) {
    const sizes: Scale = isQuick ? { gitRepos: 2, clusters: 50, changesEach: 2 } : largeFleet;
    const floor = await measureScaleFloor(sizes);
    const { ms, stdout, stderr } = await withStand(async (stand) => {
      const rollouts = rolloutsOf(sizes, "first");
      await prepare(stand, rollouts);
      showReady(stand.api, rollouts);
      const program = compiledProgram();
      const begunMs = performance.now();
      // `doctor` exits with 1 here, so the promise rejects, with an error that also has `stdout` and `stderr`.
      const printed = await promisify(execFile)(program, ["doctor", `--kubeconfig=${stand.api.kubeconfigPath}`]).catch(
        (error: { stdout: string; stderr: string }) => error,
      );
      return { ms: performance.now() - begunMs, stdout: printed.stdout, stderr: printed.stderr };
    });
    if (!stdout.includes(`${sizes.clusters.toLocaleString("en")} clusters`))
      throw new Error(`doctor has not read the fleet:\n${stdout}${stderr}`);
    const [lines, steps] = [stdout.split("\n").length - 1, stderr.split(" objects…").length - 1];
    return {
      setting: `${sizes.gitRepos} GitRepos × ${sizes.clusters} clusters, simulated API server; the floor lists and parses`,
      measures: [
        { what: "start to exit", value: ms, unit: "ms", floor: floor.listMs, aim: atMost(ms, 30_000, "30,000") },
        { what: "lines of output", value: lines, unit: "", floor: null, aim: atMost(lines, 40, "40") },
        { what: "lines of progress", value: steps, unit: "", floor: null, aim: isQuick ? null : atLeast(steps, 1, "1") },
      ],
    };
  },
};
