import { describe, expect, test } from "vitest";
import { fingerprintError } from "./error-fingerprint.ts";
import { summarizeError } from "./error-text.ts";

// A real Fleet 0.16.1 gave these three errors.
const quota = (app: string, pod: string, replicas = 1) =>
  `deployment.apps many-prod/${app} [progressing,error] pods "${app}-${pod}" is forbidden: exceeded quota: none, requested: pods=1, used: pods=6, limited: pods=0, Replicas: 0/${replicas}`;
const immutable = (app: string, field = "spec.selector") =>
  `server-side apply failed for object many-prod/${app} apps/v1, Kind=Deployment: Deployment.apps "${app}" is invalid: ${field}: Invalid value: {…}: field is immutable`;
const index = (chart: string, { version = "3.1.0", host = "charts.example.com", code = 401 } = {}) =>
  `failed to process bundle: failed reading resources for "apps/${chart}": failed to add directory for chart: failed to resolve URL of repo=http://${host} chart=${chart} version=${version}: failed to read helm repo from http://${host}/index.yaml, error code: ${code}`;

const registry = (chart: string) =>
  `downloading OCI chart from "oci://charts.example.com/${chart}": helm chart download: GET "https://charts.example.com/v2/${chart}/manifests/1.0.0": response status code 401`;

describe.each([
  ["Fleet's message", (error: string) => error],
  ["its line", summarizeError],
])("the fingerprint of %s", (_form, read) => {
  const ofCart = (error: string) => fingerprintError(read(error), ["many-cart", "memory-quota-401"]);
  const ofPay = (error: string) => fingerprintError(read(error), ["pay", "cpu-503"]);

  test.each([
    ["Pods", quota("cart", "bb87d9565-zwq8j"), quota("pay", "7ff4d5fbbf-wndhs", 3)],
    ["resources", immutable("web"), immutable("api")],
    ["workloads", "Deployment shop/web: Pods are not ready", "Deployment bank/api: Pods are not ready"],
    ["charts", index("redis"), `apps/nginx: ${index("nginx", { version: "1.0.0" })}`],
    ["charts of a registry", registry("redis"), registry("nginx")],
    ["containers", "cart crashes: exit code 1, 4 restarts", "pay crashes: exit code 1, 1 restart"],
    ["names that begin with the app's", 'secret "many-cart-tls" not found', 'secret "pay-tls" not found'],
    ["generated names", "evicted web-bb87d9565-zwq8j", "evicted web-7ff4d5fbbf-wndhs"],
    ["hashes", 'contents "s-5f436078512c7" not found', 'contents "s-d281a2b47ebb1" not found'],
  ])("is equal for other %s", (_, one, other) => {
    expect(ofCart(one)).toBe(ofPay(other));
  });

  test.each([
    ["fields", immutable("cart"), immutable("pay", "spec.clusterIP")],
    ["status codes", index("cart"), index("pay", { code: 503 })],
    ["hosts", index("cart", { host: "cart.example.com" }), index("pay", { host: "pay.example.com" })],
    ["hosts without a dot", index("cart", { host: "cart" }), index("pay", { host: "pay" })],
    ["ports", index("cart", { host: "charts:80" }), index("pay", { host: "charts:81" })],
    ["registries", "cannot pull image one.example.com/cart", "cannot pull image two.example.com/pay"],
    ["exit codes", "cart crashes: exit code 1", "pay crashes: exit code 137"],
    ["missing resources", 'secret "db" not found', 'secret "tls" not found'],
    ["words that are also in the apps' names", "Insufficient memory", "Insufficient cpu"],
  ])("differs for other %s", (_, one, other) => {
    expect(ofCart(one)).not.toBe(ofPay(other));
  });
});

// Quadratic time would take minutes.
test.each(["a", "1", "a-", "a.", "/", 'A "', "://", ": Ab ", "loading directory "])("reads %j repeated in linear time", (it) => {
  expect(fingerprintError(`downloading OCI chart ${it.repeat(300_000 / it.length)}`, ["a"])).toMatch(/^downloading OCI chart /);
});
