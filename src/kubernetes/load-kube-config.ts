import { registerHooks } from "node:module";
import type { KubeConfig } from "@kubernetes/client-node/dist/config.js";

/** Stubs for what config.js imports from the generated API. Only `makeApiClient` uses them, and Signalman never calls it. */
export const notLoaded = "export const createConfiguration = undefined; export const ServerConfiguration = undefined;";
export const generatedApi = "/client-node/dist/gen/index.js";

/**
 * Loads client-node's kubeconfig reader without the Kubernetes API models that it imports. The models cause most of the loading
 * cost (measured: 400 ms and 44 MB with them, 90 ms and 6 MB without).
 */
export async function loadKubeConfig(): Promise<typeof KubeConfig> {
  const hooks = registerHooks({
    load: (url, context, next) =>
      url.endsWith(generatedApi) ? { format: "module", source: notLoaded, shortCircuit: true } : next(url, context),
  });
  try {
    return (await import("@kubernetes/client-node/dist/config.js")).KubeConfig;
  } finally {
    hooks.deregister();
  }
}
