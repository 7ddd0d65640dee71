import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { promisify } from "node:util";
import { parse } from "yaml";
import { ApiClient } from "../e2e/contract/api-client.ts";
import { until } from "../e2e/until.ts";

const execute = promisify(execFile);
/** The repository's root. */
export const root = resolve(import.meta.dirname, "../..");
export const namespace = "signalman";
/** The Fleet workspace that the tests use. */
export const workspace = "fleet-default";
/** Waits until the Deployment's newest Pods are ready and the old ones gone. */
export const rolledOut = `kubectl rollout status deployment/signalman --namespace=${namespace} --timeout=90s`;
/** More than any command takes on a busy machine. */
export const commandMs = 170_000;

/**
 * Runs a bash command line in the repository's root, as the cluster's administrator, and returns its output. `input` is passed on
 * its standard input.
 */
export async function shell(
  line: string,
  { input = "", folder = root }: { input?: string; folder?: string } = {},
): Promise<string> {
  const running = execute("bash", ["-euo", "pipefail", "-c", line], { cwd: folder, timeout: commandMs, maxBuffer: 50_000_000 });
  // A command may exit before it reads its input. Its exit code decides, not the closed pipe.
  running.child.stdin?.on("error", () => {}).end(input);
  try {
    const { stdout } = await running;
    return stdout;
  } catch (error) {
    const { stdout = "", stderr = "" } = error as { stdout?: string; stderr?: string };
    throw new Error(`${line}\n${stdout}${stderr}`, { cause: error });
  }
}

/** Returns the error message of a shell command. Throws if the command succeeds. */
export async function refusal(line: string): Promise<string> {
  const message = await shell(line).then(
    () => "",
    (error: Error) => error.message,
  );
  if (message === "") throw new Error(`this was to be refused: ${line}`);
  return message;
}

/** A Kubernetes object, or a list of them, as `kubectl get ARGUMENTS` returns it. */
export async function get<T = Pods>(what: string): Promise<T> {
  return JSON.parse(await shell(`kubectl get ${what} --output=json`)) as T;
}

export async function apply(...objects: readonly unknown[]): Promise<void> {
  for (const object of objects) await shell("kubectl apply --filename=-", { input: JSON.stringify(object) });
}

/** Applies deploy/ without the ClusterNotification, whose status would conflict with the tests' own. */
export async function applyManifests(): Promise<void> {
  const patch =
    "{ $patch: delete, apiVersion: signalman.dev/v1alpha1, kind: ClusterNotification, metadata: { name: deployments } }";
  await apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: workspace } });
  await shell(
    `folder=$(mktemp --directory) && trap 'rm -r "$folder"' EXIT
    cp --recursive deploy "$folder" && cat >"$folder/kustomization.yaml"
    kubectl apply -k "$folder"`,
    { input: JSON.stringify({ resources: ["deploy"], patches: [{ patch }] }) },
  );
}

/** A client for the API server with all permissions. */
export async function administrator(): Promise<ApiClient> {
  const path = process.env["KUBECONFIG"] ?? "";
  const { clusters } = parse(await readFile(path, "utf8")) as Kubeconfig;
  const { server, "certificate-authority-data": authority } = clusters[0].cluster;
  const account = "kube-system:tests";
  await shell(`kubectl create serviceaccount tests --namespace=kube-system --dry-run=client --output=yaml | kubectl apply --filename=-
    kubectl create clusterrolebinding tests --clusterrole=cluster-admin --serviceaccount=${account} --dry-run=client --output=yaml | kubectl apply --filename=-`);
  const token = (await shell("kubectl create token tests --namespace=kube-system --duration=2h")).trim();
  return new ApiClient({ url: server, token, certificateAuthority: Buffer.from(authority, "base64").toString("utf8") });
}

interface Kubeconfig {
  readonly clusters: readonly [{ readonly cluster: { readonly server: string; readonly "certificate-authority-data": string } }];
}

/** Removes what another file's tests, or an interrupted run, left in the cluster. */
export async function clear(client: ApiClient): Promise<void> {
  const group = "/apis/fleet.cattle.io/v1alpha1";
  const { resources = [] } = (await client.get(group)).body as { resources?: readonly { name: string }[] };
  for (const { name } of resources.filter((it) => !it.name.includes("/"))) {
    const { items } = (await client.get(`${group}/${name}`)).body as { items: readonly Stored[] };
    // No controller runs here that would remove Fleet's finalizers.
    for (const { metadata } of items.filter((it) => it.metadata.finalizers !== undefined)) {
      const path = `${group}/namespaces/${metadata.namespace}/${name}/${metadata.name}`;
      await client.patch(path, { metadata: { finalizers: null } });
    }
  }
  const label = "--selector=app.kubernetes.io/name=signalman";
  await shell(`kubectl delete namespace ${namespace} --ignore-not-found
    kubectl get crds --output=name | { grep -E 'fleet.cattle.io|signalman.dev' || true; } | xargs --no-run-if-empty kubectl delete
    kubectl delete clusterroles,clusterrolebindings ${label}
    kubectl delete jobs,secrets,roles,rolebindings --all --namespace=${workspace}`);
}

/** Gives kube-system a new uid. The API server never deletes that namespace, so it is removed from the node's own etcd. */
export async function renewClusterUid(): Promise<void> {
  const uid = () => shell("kubectl get namespace kube-system --output=jsonpath={.metadata.uid}");
  const before = await uid();
  // The script enters the node's network, so no other etcd on this machine can be reached.
  await shell(`test/node/cluster/inside.sh etcdctl del /registry/namespaces/kube-system`);
  await apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: "kube-system" } });
  if ((await uid()) === before) throw new Error("kube-system has kept its uid");
}

interface Stored {
  readonly metadata: { readonly namespace: string; readonly name: string; readonly finalizers?: unknown };
}

/** Lists Signalman's objects in the cluster: those with its label, its CRDs and its namespace. */
export async function left(): Promise<readonly string[]> {
  const names =
    await shell(`kinds=$(kubectl api-resources --verbs=list --output=name | grep -v '^events' | paste --serial --delimiters=,)
    kubectl get "$kinds" --all-namespaces --selector=app.kubernetes.io/name=signalman --output=name
    kubectl get crds,namespaces --output=name | { grep signalman || true; }`);
  return [...new Set(names.split("\n").filter((it) => it !== ""))].toSorted();
}

// -- Signalman's Pods

export interface Pods {
  readonly items: readonly Pod[];
}

export interface Pod {
  readonly metadata: { readonly name: string; readonly deletionTimestamp?: string };
  readonly spec: { readonly containers: readonly { readonly image: string }[] };
  readonly status: {
    readonly containerStatuses?: readonly {
      readonly ready: boolean;
      readonly containerID: string;
      readonly restartCount: number;
    }[];
  };
}

/** The Pods that are not terminating. */
export async function pods(): Promise<readonly Pod[]> {
  const { items } = await get(`pods --namespace=${namespace}`);
  return items.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
}

export const isReady = ({ status }: Pod) => status.containerStatuses?.[0]?.ready === true;

/** The active Pod, which holds the Lease. */
export async function holder(): Promise<Pod> {
  let found: Pod | undefined;
  await until("a Pod has the Lease", async () => {
    const { spec } = await get<{ spec: { holderIdentity?: string } }>(`lease signalman --namespace=${namespace}`);
    found = (await pods()).find(({ metadata }) => spec.holderIdentity?.startsWith(metadata.name) === true);
    return found !== undefined;
  });
  return found!;
}

/** Runs `kill -9` on the container's first process from outside, because it cannot be killed from inside. */
export async function kill({ status }: Pod): Promise<void> {
  const id = status.containerStatuses?.[0]?.containerID.replace("containerd://", "");
  await shell(`ctr tasks kill --signal SIGKILL ${id}`);
}
