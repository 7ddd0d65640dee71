import { existsSync, readFileSync } from "node:fs";
import { delimiter, dirname, resolve } from "node:path";
import type { KubeConfig } from "@kubernetes/client-node/dist/config.js";
import { importKubeConfigClass } from "./load-kube-config.ts";

/**
 * Reads a kubeconfig as kubectl does; client-node alone differs in some details. Throws if it cannot be read.
 *
 * `paths` is one path, or several as in `KUBECONFIG`. If two files define the same name, the first file wins. "" means `KUBECONFIG`,
 * else `~/.kube/config`, else the ServiceAccount of the pod.
 */
export async function readKubeconfig(paths: string): Promise<KubeConfig> {
  const Config = await importKubeConfigClass();
  const config = new Config();
  if (paths === "") {
    // Intercept `loadFromFile` to find out which file, if any, `loadFromDefault` reads.
    let file = "";
    const load = config.loadFromFile.bind(config);
    config.loadFromFile = (path, options) => load((file = path), options);
    config.loadFromDefault();
    if (file !== "") await readTokenFiles(config, file);
    return config;
  }
  for (const path of listExistingFiles(paths)) {
    const part = new Config();
    part.loadFromFile(path);
    await readTokenFiles(part, path);
    merge(config, part);
  }
  return config;
}

/** Skips missing files. If all are missing, returns the first, so that the error names it. */
function listExistingFiles(path: string): readonly string[] {
  const paths = path.split(delimiter).filter((it) => it !== "");
  const present = paths.filter((it) => existsSync(it));
  return present.length > 0 ? present : paths.slice(0, 1);
}

/** client-node throws when it merges files that define the same name, but many clusters and users are named `default`. */
function merge(config: KubeConfig, part: KubeConfig): void {
  const isNew = (existing: readonly { readonly name: string }[]) => (it: { readonly name: string }) =>
    !existing.some(({ name }) => name === it.name);
  part.clusters.filter(isNew(config.clusters)).forEach((it) => config.addCluster(it));
  part.users.filter(isNew(config.users)).forEach((it) => config.addUser(it));
  part.contexts.filter(isNew(config.contexts)).forEach((it) => config.addContext(it));
  if (!config.getCurrentContext()) config.setCurrentContext(part.getCurrentContext());
}

interface KubeconfigUsers {
  readonly users?: readonly { readonly name?: string; readonly user?: { readonly tokenFile?: unknown } | null }[] | null;
}

/** client-node ignores `tokenFile`. The file is read on each use of the token, because it is rotated before it expires. */
async function readTokenFiles(config: KubeConfig, kubeconfigPath: string): Promise<void> {
  const text = readFileSync(kubeconfigPath, "utf8");
  if (!text.includes("tokenFile")) return;
  const { parse } = await import("yaml");
  const { users } = parse(text) as KubeconfigUsers;
  for (const { name, user } of users ?? []) {
    const tokenFile = user?.tokenFile;
    const loadedUser = config.users.find((it) => it.name === name);
    if (typeof tokenFile !== "string" || tokenFile === "" || loadedUser === undefined) continue;
    const path = resolve(dirname(kubeconfigPath), tokenFile);
    Object.defineProperty(loadedUser, "token", { enumerable: true, get: () => readFileSync(path, "utf8").trim() });
  }
}
