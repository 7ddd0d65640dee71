import { downstreamAnswer, downstreamObjects } from "../world/downstream-objects.ts";
import type { Fleet } from "../world/fleet.ts";
import { type HttpFace, startHttpFace } from "./http-face.ts";

export interface DownstreamApi extends HttpFace {
  /** The text of a kubeconfig with a context for each cluster. */
  readonly kubeconfig: string;
}

export const downstreamToken = "token-read1:simulated";

/** The workloads of Fleet's clusters, each at the path that Rancher gives a cluster. A cluster's name is its ID. */
export async function startDownstreamApi(fleet: Fleet): Promise<DownstreamApi> {
  const face = await startHttpFace(async (request, response) => {
    const url = new URL(request.url ?? "", "http://localhost");
    const cluster = /^\/k8s\/clusters\/([^/]+)\//.exec(url.pathname)?.[1] ?? "";
    const refuse = (code: number, message: string) =>
      void response.writeHead(code).end(JSON.stringify({ kind: "Status", code, message }));
    if (request.headers.authorization !== `Bearer ${downstreamToken}`) return refuse(401, "Unauthorized");
    if (!fleet.isOnline(cluster)) return refuse(503, "the cluster is not connected");
    const answer = downstreamAnswer(url, (namespace) => downstreamObjects(fleet, cluster, namespace));
    if (answer === undefined) return refuse(404, "not found");
    response.end(JSON.stringify(answer));
  });
  const kubeconfig = JSON.stringify({
    clusters: fleet.clusterNames.map((name) => ({ name, cluster: { server: `${face.url}/k8s/clusters/${name}` } })),
    contexts: fleet.clusterNames.map((name) => ({ name, context: { cluster: name, user: "reader" } })),
    users: [{ name: "reader", user: { token: downstreamToken } }],
  });
  return { ...face, kubeconfig };
}
