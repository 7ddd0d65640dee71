import type { ProductProcess } from "../simulator/product-process.ts";
import { startProduct } from "../test/e2e/product.ts";
import { startApiServer, type ApiServer } from "./api-server.ts";
import { compiledProgram } from "./compiled.ts";
import { startReceiver, type Receiver } from "./receiver.ts";
import { notification, workspace } from "./rollout-objects.ts";
import { create, createNamespace } from "./write-objects.ts";

/** The environment in which a figure runs the product. */
export interface World {
  readonly api: ApiServer;
  readonly receiver: Receiver;
  /** Starts the product as a separate process and waits until it is ready. */
  startProduct(program?: string): Promise<ProductProcess>;
}

/** A placeholder address for benchmarks that make no request to GitHub. */
const noGitHub = "http://127.0.0.1:1";

/** Passes a new world to `work`, and tears everything down afterwards. */
export async function withWorld<T>(kind: ApiServer["kind"], work: (world: World) => Promise<T>): Promise<T> {
  const api = await startApiServer(kind);
  const receiver = await startReceiver();
  const products: ProductProcess[] = [];
  try {
    for (const name of [workspace, "signalman"]) await createNamespace(api.client, name);
    return await work({
      api,
      receiver,
      async startProduct(program) {
        const product = startProductOn(api.kubeconfigPath, noGitHub, program);
        products.push(product);
        await product.ready();
        return product;
      },
    });
  } finally {
    for (const product of products) await product.stop();
    await receiver.close();
    await api.stop();
  }
}

/** BENCH_NODE_OPTIONS="--cpu-prof --cpu-prof-dir=DIR" writes a CPU profile of each process. */
export function startProductOn(kubeconfigPath: string, gitHubUrl: string, program = compiledProgram()): ProductProcess {
  const nodeOptions = process.env["BENCH_NODE_OPTIONS"];
  const env = nodeOptions === undefined ? {} : { NODE_OPTIONS: nodeOptions };
  return startProduct({ kubeconfigPath, gitHubUrl, gitHubToken: "bench-token", podUid: "", env, program });
}

/** Configures one webhook for each URL. */
export async function notify({ api }: World, urls: readonly string[]): Promise<void> {
  const destinations = urls.map((url, index) => ({ name: `hook-${index}`, webhook: { url, timeout: "5s" } }));
  await create(api.client, notification(destinations));
}
