// The errors that `fleet apply` of Fleet 0.16.1 returned for failing servers. All are about the folder apps/cache.

const ofFolder = 'failed to process bundle: failed reading resources for "apps/cache": ';
const hash = "5e".repeat(32);
const server = "https://charts.example.test";

export const ofIndex = (cause: string) =>
  `${ofFolder}failed to add directory for chart: failed to resolve URL of repo=${server} chart=keystore version=4.2.0: ${cause}`;
export const ofDownload = (cause: string) => `${ofFolder}loading directory .chart/${hash}, apps/cache: ${cause}`;
export const ofGit = (cause: string) =>
  ofDownload(`retrieving file from "git::${server}/charts.git//keystore?ref=v4.2.0": cloning ${server}/charts.git: ${cause}`);
export const ofRegistry = (cause: string) =>
  ofDownload(
    `downloading OCI chart from "oci://charts.example.test/keystore": helm chart download: failed to perform "FetchReference" on source: ${cause}`,
  );
export const ofDependency = (cause: string) =>
  `${ofFolder}loading directory ., apps/cache: failed to read . relative to /workspace/source/apps/cache: updating helm dependencies: ${cause}`;

export const jobErrors = {
  dependencyDown: ofDependency(
    `no cached repository for helm-manager-${hash} found. (try 'helm repo update'): open /fleet-home/.cache/helm/repository/helm-manager-${hash}-index.yaml: no such file or directory`,
  ),
  gitDown: ofGit(
    `unexpected client error: unexpected requesting "${server}/charts.git/info/refs?service=git-upload-pack" status code: 503`,
  ),
  passwordExpired: ofIndex(`failed to read helm repo from ${server}/index.yaml, error code: 401`),
  versionGone: ofIndex("no chart version found for keystore-4.2.0"),
  tagGone: ofRegistry("charts.example.test/keystore:4.2.0: not found"),
  // The next three are based on the source code of Fleet and Helm.
  apiServerDown: "etcdserver: request timed out",
  brokenValues: ofDependency("cannot load values.yaml: cannot unmarshal yaml document: yaml: line 1: did not find expected key"),
  hidden: "Unknown error",
};
