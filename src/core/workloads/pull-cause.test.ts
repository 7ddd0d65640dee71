import { expect, test } from "vitest";
import { causeOfPods, image, podWith, waitingFor } from "../../../test/support/workloads/pods.ts";

const containerd = (error: string) => `failed to pull and unpack image "${image}": ${error}`;
const resolving = (error: string) => containerd(`failed to resolve reference "${image}": ${error}`);
const token = (error: string) => resolving(`failed to authorize: failed to fetch oauth token: ${error}`);
const criO = (error: string) =>
  `initializing source docker://${image}: reading manifest 3.1 in registry.example.test/acme/shop: ${error}`;
const docker = (error: string) => `rpc error: code = Unknown desc = Error response from daemon: ${error}`;
const url = "https://registry.example.test/v2/acme/shop/manifests/3.1";

const absent = `rpc error: code = NotFound desc = ${resolving(`${image}: not found`)}`;
const refused = token("unexpected status from GET request to https://registry.example.test/token?scope=pull: 401 Unauthorized");
const denied = "access denied, or no such repository";
const unreachable = "the registry cannot be reached";

const pulling = (message: string, reason = "ErrImagePull") => podWith({ app: waitingFor(reason, message) });
const cause = (why: string) => `image | web: image ${image} cannot be pulled${why && `: ${why}`}`;

test.each([
  ["not found", `[${absent}, ${refused}]`],
  ["not found", `Back-off pulling image "${image}": ErrImagePull: [${refused}, ${absent}]`],
  [
    "not found",
    `[${docker(`Head "${url}": unauthorized: authentication required`)}, ${docker(`manifest for ${image} not found: manifest unknown`)}]`,
  ],
  ["not found", criO("name unknown: The repository with name 'shop' does not exist in the registry")],
  ["not found", criO("unknown: Tag 3.1 was deleted or has expired. To pull, revive via time machine")],
  ["not found", docker("unknown: artifact acme/shop:3.1 not found")],
  ["not found", `unable to pull image or OCI artifact: pull image err: ${criO("manifest unknown")}; artifact err: unauthorized`],
  [denied, refused],
  [denied, `[${refused}, ${resolving(`unexpected status from HEAD request to ${url}: 403 Forbidden`)}]`],
  [denied, resolving("pull access denied, repository does not exist or may require authorization: authorization failed")],
  [denied, docker(`Head "${url}": denied`)],
  [denied, docker("unauthorized: project acme not found: project acme not found")],
  [
    denied,
    `initializing source docker://${image}: (Mirrors also failed: [mirror.test/shop:3.1: manifest unknown]): ${image}: requested access to the resource is denied`,
  ],
  [unreachable, token('Get "https://auth.example.test/token": dial tcp 192.0.2.1:443: i/o timeout')],
  [unreachable, token('Get "https://auth.example.test/token": EOF')],
  [unreachable, resolving(`failed to do request: Head "${url}": Forbidden`)],
  [unreachable, resolving("failed to do request: dial tcp: lookup unauthorized.example.test: no such host")],
  ["the registry is unavailable", `[${token("unexpected status: 503 Service Unavailable")}, ${refused}]`],
  ["the registry's certificate is not trusted", token("tls: failed to verify certificate: x509: certificate has expired")],
  ["the registry does not use HTTPS", docker(`Get "${url}": http: server gave HTTP response to HTTPS client`)],
  ["rate limit", token("unexpected status: 429 Too Many Requests")],
  ["not built for the node's platform", `[${containerd("no match for platform in manifest: not found")}, ${refused}]`],
  ["not built for the node's platform", 'choosing image instance: no image found in image index for architecture "arm64"'],
  [
    "the node's disk is full",
    containerd("failed to extract layer sha256:12ab: write /var/lib/x: no space left on device: unknown"),
  ],
  [
    "a layer is missing from the registry",
    containerd("could not fetch content descriptor sha256:12ab (application/x.tar) from remote: not found"),
  ],
  ["", `[${containerd("failed to copy: context canceled")}, ${refused}]`],
  ["", containerd("failed to extract layer sha256:12ab: failed to get reader: content digest sha256:34cd: not found")],
  ["", token("unexpected status: 404 Not Found")],
  ["", containerd("mkdir /var/lib/x: permission denied")],
  ["", 'error getting credentials: exec: "docker-credential-x": executable file not found in $PATH'],
])("the cause is '%s' for %s", (why, message) => {
  expect(causeOfPods([pulling(message)])).toBe(cause(why));
});

test.each([
  [
    "ImageInspectError",
    "short name mode is enforcing, but image name shop returns ambiguous list",
    "its name must include a registry",
  ],
  ["ImageInspectError", "dial unix /run/crio.sock: connect: connection refused", "the node cannot inspect it"],
  ["InvalidImageName", "invalid reference format", "its name is not valid"],
  ["ErrImageNeverPull", "", "imagePullPolicy is Never"],
  ["RegistryUnavailable", "", "the registry is unavailable"],
  ["SignatureValidationFailed", "", "its signature is not accepted"],
])("the kubelet's reason %s gives a cause: %s", (reason, message, why) => {
  expect(causeOfPods([pulling(message, reason)])).toBe(cause(why));
});

test("the kubelet's own limit on pulls is not a failure", () => {
  expect(causeOfPods([pulling("pull QPS exceeded")])).toMatch(/^slow /);
});

test("a Pod that shows the reason is preferred to one that only backs off", () => {
  expect(causeOfPods([pulling("", "ImagePullBackOff"), pulling(absent)])).toBe(cause("not found"));
});

test("an image that is mounted as a volume is named, and not the container's", () => {
  const spec = { volumes: [{ image: { reference: "acme/models:9" } }] };
  const pod = podWith({ spec, app: waitingFor("ErrImagePull", "acme/models:9: not found") });
  expect(causeOfPods([pod])).toBe("image | web: image acme/models:9 cannot be pulled: not found");
});
