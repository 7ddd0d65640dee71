import { spawnSync } from "node:child_process";
import { setTimeout as delay } from "node:timers/promises";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { compiledProgram } from "../compiled.ts";
import { atMost, type Figure, type Measure, type Measuring } from "../figure.ts";
import { makeOverrides } from "../many-overrides.ts";
import { readFigures } from "../product-figures.ts";
import { withWorld, type World } from "../world.ts";
import { accepted, create, pathOf } from "../write-objects.ts";

const phases = ["check", "the start of run", "an edit of one override"];

/** The CPU time with an override for each GitRepo, and with ten times as many of both. */
export const overrides: Figure = {
  name: "overrides",
  title: "Many overrides",
  async run({ isQuick, server }) {
    const [few, many] = isQuick ? [2, 20] : [300, 3_000];
    const small = [measureCheck(few), ...(await measureRun(few, server))];
    const large = [measureCheck(many), ...(await measureRun(many, server))];
    const measures = phases.flatMap((phase, index): Measure[] => {
      const [least = Number.NaN, most = Number.NaN] = [small[index], large[index]];
      const aim = isQuick ? null : atMost(most / least, 12, "12");
      return [
        { what: `CPU of ${phase}, ${few}`, value: least, unit: "ms", floor: null, aim: null },
        { what: `CPU of ${phase}, ${many.toLocaleString("en-US")}`, value: most, unit: "ms", floor: null, aim: null },
        { what: `CPU of ${phase}, most against least`, value: most / least, unit: "×", floor: null, aim },
      ];
    });
    return { setting: `an override for each GitRepo, ${server} API server; the start includes writing all statuses`, measures };
  },
};

function measureCheck(count: number): number {
  const made = makeOverrides(count);
  const input = [made.top, ...made.overrides].map((it) => JSON.stringify(it)).join("\n---\n");
  const script = '"$0" check - >/dev/null 2>&1 && times';
  const { stdout, status } = spawnSync("sh", ["-c", script, compiledProgram()], { input, encoding: "utf8" });
  if (status !== 0) throw new Error(`check has exited with ${status}`);
  return [...stdout.matchAll(/(\d+)m([\d.]+)s/g)].reduce((sum, it) => sum + Number(it[1]) * 60_000 + Number(it[2]) * 1_000, 0);
}

function measureRun(count: number, server: Measuring["server"]): Promise<readonly number[]> {
  return withWorld(server, async (world) => {
    const { client } = world.api;
    const made = makeOverrides(count);
    accepted(await client.request("POST", "/apis/signalman.dev/v1alpha1/clusternotifications", { body: made.top }));
    for (const object of [...made.overrides, ...made.gitRepos]) await create(client, object);
    const product = await world.startProduct();
    const paths = made.overrides.map(pathOf);
    const startMs = await readCpuWhenIdle(world, product, paths);
    accepted(await client.patch(paths[0] ?? "", { spec: { modified: "ignore" } }));
    return [startMs, (await readCpuWhenIdle(world, product, paths.slice(0, 1))) - startMs];
  });
}

/** Waits until these Notifications have a current status, and the process uses less than a twentieth of a core. */
async function readCpuWhenIdle({ api }: World, product: ProductProcess, paths: readonly string[]): Promise<number> {
  const endMs = performance.now() + 600_000;
  const isCurrent = async (path: string) => {
    if (performance.now() > endMs) throw new Error(`${path} has no current status`);
    const { body } = accepted(await api.client.request("GET", path));
    const { metadata, status } = body as { metadata: { generation: number }; status?: { observedGeneration?: number } };
    return status?.observedGeneration === metadata.generation;
  };
  for (const path of paths) while (!(await isCurrent(path))) await delay(200);
  for (let formerMs = -Infinity; ; await delay(2_000)) {
    const cpuMs = (await readFigures(product)).cpuSeconds * 1_000;
    if (cpuMs - formerMs < 100) return cpuMs;
    formerMs = cpuMs;
  }
}
