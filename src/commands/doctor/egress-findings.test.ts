import { describe, expect, test } from "vitest";
import { type DoctorStage, type Installing, addUsualFleet, useDoctorStage } from "../../../test/support/samples/doctor-stage.ts";

// Nothing connects to these addresses, and the stage resolves the names.

const start = useDoctorStage();
const bearer = { bearer: { secretRef: { name: "hook", key: "token" } } };

async function startWith(namespace: string, webhook: object, installing: Installing = {}): Promise<DoctorStage> {
  const stage = addUsualFleet(await start());
  await stage.installOldDefault(installing);
  stage.release({ secrets: { namespaces: ["*"] }, clusterNotification: { enabled: false } });
  stage.addresses.set("wiki.example.com", "10.1.2.3");
  stage.gitRepo(`${namespace}/repo`, "https://github.com/acme/repo");
  stage.secret(`${namespace}/hook`, { token: "t" });
  stage.notification(`${namespace}/hook`, { destinations: [{ name: "hook", webhook }] });
  const addService = (name: string, spec: object) =>
    stage.put({ kind: "Service", metadata: { namespace: "team-a", name }, spec });
  addService("bot", { clusterIP: "10.43.0.7" });
  addService("headless", { clusterIP: "None" });
  addService("alias", { externalName: "example.com" });
  return stage;
}

async function findEgress(stage: DoctorStage) {
  const { exitCode, findings } = await stage.findings();
  return { exitCode, findings: findings.filter((it) => it.code === "EgressRefused") };
}

describe("a tenant's own URL", () => {
  test.each([
    "10.1.2.3",
    "[fd00::7]",
    "wiki.example.com",
    "bot.team-a",
    "bot.team-a.svc",
    "bot.team-a.svc.cluster.local",
    "headless.team-a.svc",
    "missing.team-a.svc",
    "wiki.internal",
  ])("at %s is an error until the host is allowed", async (name) => {
    const host = name.replaceAll(/[[\]]/g, "");
    const webhook = { url: `https://${name}:8443/hunter2` };
    const stage = await startWith("team-a", webhook, { args: ["--allow-egress=corp.example.net"] });
    const message = expect.stringContaining(`${host} (Notification team-a/hook, destination "hook")`) as string;
    const commands = [expect.stringContaining(`--set-json 'egress.allow=["corp.example.net","${host}"]'`)];
    expect(await findEgress(stage)).toMatchObject({ exitCode: 1, findings: [{ message, commands }] });
    const allowed = await startWith("team-a", webhook, { args: [`--allow-egress=${host}`] });
    expect(await findEgress(allowed)).toEqual({ exitCode: 0, findings: [] });
  });

  test.each([
    ["example.com", []],
    ["alias.team-a.svc", []],
    ["bot.team-a.svc", ["--allow-egress=10.43.0.0/16"]],
  ])("at %s is accepted with %j", async (host, args) => {
    const stage = await startWith("team-a", { url: `https://${host}/` }, { args });
    expect(await findEgress(stage)).toEqual({ exitCode: 0, findings: [] });
  });

  test.each([
    ["unknown.example.com", []],
    ["wiki.internal", ["--allow-egress=192.168.0.0/16"]],
  ])("at %s, which does not resolve, is not checked with %j", async (host, args) => {
    const stage = await startWith("team-a", { url: `https://${host}/` }, { args });
    const message = expect.stringContaining(host) as string;
    expect(await findEgress(stage)).toMatchObject({ exitCode: 3, findings: [{ severity: "notChecked", message }] });
  });

  test("in a Secret without the label is named only by its host, and one command has all values", async () => {
    const stage = await startWith("team-a", { urlSecretRef: { name: "url", key: "url" } });
    stage.release({});
    stage.secret("team-a/url", { url: "https://wiki.example.com/hunter2?key=hunter2\n" }, { isLabelled: false });
    const commands = (await stage.findings()).findings.flatMap((it) => it.commands);
    expect(commands[0]).toContain("kubectl label secret url");
    expect(commands[1]).toMatch(/egress.allow=\["wiki.example.com"\].*secrets.namespaces=.*clusterNotification.enabled=false/);
    const outputs = await Promise.all(["wide", "json"].map((it) => stage.doctor("-o", it)));
    expect(JSON.stringify(outputs)).not.toContain("hunter2");
  });

  test("of a git host is checked too", async () => {
    const stage = await startWith("team-a", { url: "https://example.com" });
    const gitea = { apiUrl: "https://wiki.example.com", auth: { tokenSecretRef: bearer.bearer.secretRef }, commitStatus: {} };
    stage.gitRepo("team-a/repo", "https://wiki.example.com/acme/repo");
    stage.notification("team-a/gitea", { destinations: [{ name: "status", gitea }] });
    const message = expect.stringContaining("wiki.example.com (Notification team-a/gitea") as string;
    expect((await findEgress(stage)).findings).toMatchObject([{ message }]);
  });

  test("gets the argument without Helm", async () => {
    const stage = await startWith("team-a", { url: "https://wiki.example.com" }, { isByHelm: false });
    const message = expect.stringMatching(/in your manifests: --allow-egress=wiki.example.com$/) as string;
    expect((await findEgress(stage)).findings).toMatchObject([{ message, commands: [] }]);
  });
});

describe("the platform's URL", () => {
  test("may be private, and its name is not looked up", async () => {
    const stage = await startWith("fleet-default", { url: "https://wiki.example.com", auth: bearer });
    expect(await findEgress(stage)).toEqual({ exitCode: 0, findings: [] });
    expect(stage.lookups).toEqual([]);
  });

  test.each([
    ["example.com", bearer, 1],
    ["unknown.example.com", bearer, 3],
    ["example.com", undefined, 0],
    ["wiki.example.com", bearer, 0],
    ["missing.team-a.svc", bearer, 0],
  ])("http://%s with the credentials %j gives the exit code %i", async (host, auth, exitCode) => {
    const stage = await startWith("fleet-default", { url: `http://${host}/`, auth });
    const findings = exitCode === 0 ? [] : [{ message: expect.stringMatching(/Use https:\/\/.*egress.allow/) as string }];
    expect(await findEgress(stage)).toMatchObject({ exitCode, findings });
  });

  test.each([
    ["http://example.com/api/v3", 1],
    ["http://127.0.0.1:3000/api/v3", 0],
  ])("GITHUB_API_URL=%s gives %i findings", async (url, count) => {
    const stage = addUsualFleet(await start());
    await stage.install({ env: { GITHUB_API_URL: url } });
    expect((await findEgress(stage)).findings).toHaveLength(count);
  });
});
