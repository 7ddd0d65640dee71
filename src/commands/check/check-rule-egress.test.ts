import { expect, test } from "vitest";
import { runCommand } from "../../../test/repository/docs/run-command.ts";
import { checkCommand } from "../check.ts";

const ref = "{ name: s, key: k }";
const hook = (url: string) => `webhook: { url: "${url}" }`;
const withToken = (url: string) => `webhook: { url: "${url}", auth: { bearer: { secretRef: ${ref} } } }`;
const gitea = (url: string) => `gitea: { apiUrl: "${url}", auth: { tokenSecretRef: ${ref} }, commitStatus: {} }`;

async function check(namespace: string, destination: string, flags: readonly string[] = []): Promise<string> {
  const file = `{ apiVersion: signalman.dev/v1alpha1, kind: Notification, metadata: { name: hook${namespace && `, namespace: ${namespace}`} },
    spec: { targets: [{ name: eu, match: { clusterName: eu } }], destinations: [{ name: d, ${destination} }] } }`;
  const { stdout, exitCode } = await runCommand(checkCommand, ["-", ...flags], file);
  if (stdout === "") return "accepted";
  expect(stdout).toMatch(/^[^\n]*egress\.allow[^\n]*\[EgressRefused\]\n$/);
  return exitCode === 0 ? "suggestion" : "error";
}

test.each([
  ["", withToken("http://93.184.216.34/a"), "error"],
  ["", withToken("http://hooks.example.com/{{gitRepo.name}}"), "suggestion"],
  ["fleet-default", gitea("http://git.example.com"), "suggestion"],
  ["", withToken("https://93.184.216.34"), "accepted"],
  ["", withToken("http://10.1.2.3"), "accepted"],
  ["", withToken("http://127.0.0.1:8080"), "accepted"],
  ["", withToken("http://hooks.tools.svc.cluster.local"), "accepted"],
  ["", hook("http://hooks.example.com"), "accepted"],
  ["team-a", hook("https://10.1.2.3"), "error"],
  ["team-a", gitea("https://[fd00::1]"), "error"],
  ["team-a", hook("http://hooks.tools.svc:8080"), "suggestion"],
  ["team-a", hook("https://hooks.example.com"), "accepted"],
])("in the namespace %j, %s: %s", async (namespace, destination, result) => {
  expect(await check(namespace, destination)).toBe(result);
});

test("a host that the installation allows is accepted", async () => {
  expect(await check("", withToken("http://hooks.example.com"), ["--allow-egress=example.com"])).toBe("accepted");
  expect(await check("team-a", hook("http://10.1.2.3"), ["--allow-egress=10.1.0.0/16"])).toBe("accepted");
});
