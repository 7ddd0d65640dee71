import { registerHooks } from "node:module";
import type { KubeConfig } from "@kubernetes/client-node/dist/config.js";

/** Stubs for what config.js imports from the generated API. Only `makeApiClient` uses them, and Signalman never calls it. */
export const generatedApiStub = "export const createConfiguration = undefined; export const ServerConfiguration = undefined;";
export const generatedApiPath = "/client-node/dist/gen/index.js";

/**
 * Loads client-node's kubeconfig reader without the Kubernetes API models that it imports. The models cause most of the loading
 * cost (measured: 400 ms and 44 MB with them, 90 ms and 6 MB without).
 */
export async function importKubeConfigClass(): Promise<typeof KubeConfig> {
  const hooks = registerHooks({
    load: (url, context, next) =>
      url.endsWith(generatedApiPath) ? { format: "module", source: generatedApiStub, shortCircuit: true } : next(url, context),
  });
  try {
    return (await import("@kubernetes/client-node/dist/config.js")).KubeConfig;
  } finally {
    hooks.deregister();
  }
}
