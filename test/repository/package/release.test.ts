import { hash } from "node:crypto";
import { once } from "node:events";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import manifest from "../../../package.json" with { type: "json" };
import { findHelm } from "../../../scripts/generate/helm.ts";
import { createAuthority } from "../../../simulator/world/certificates.ts";
import { exampleWorkflows } from "./example-workflows.ts";
import { emptyFolder, released } from "./files.ts";
import { root, type, typeWell } from "./terminal.ts";

const { version } = manifest;
const inRoot = { folder: root };

async function clone(): Promise<{ folder: string }> {
  const folder = emptyFolder();
  await typeWell(["git", "clone", "--no-tags", "-c", "user.name=Test", "-c", "user.email=test@example.com", root, "."], {
    folder,
  });
  return { folder };
}

/** The commands of a step of the workflow that publishes a release. */
function publishingStep(name: string): string {
  const { jobs } = parse(readFileSync(join(root, ".github/workflows/release.yaml"), "utf8")) as {
    jobs: Record<string, { steps?: { name?: string; run: string }[] }>;
  };
  const steps = Object.values(jobs).flatMap((it) => it.steps ?? []);
  return steps.find((it) => it.name === name)!.run;
}

/** A registry on loopback that accepts pushes until the test ends. It keeps only the manifests, by their path. */
async function startRegistry() {
  const authority = createAuthority("registry");
  const { certificate: cert, key } = authority.issue("registry", { hosts: ["127.0.0.1"] });
  const manifests = new Map<string, Buffer>();
  const respond = async (request: IncomingMessage, response: ServerResponse) => {
    const { method = "", url = "" } = request;
    const body = await buffer(request);
    if (method === "PUT" && url.includes("/manifests/")) manifests.set(url, body);
    // Helm pushes its manifest by digest, and reads it back to tag it.
    const found = method === "GET" ? manifests.get(url) : undefined;
    if (found !== undefined) response.setHeader("content-type", "application/vnd.oci.image.manifest.v1+json");
    response.statusCode = url === "/v2/" || found !== undefined ? 200 : ({ POST: 202, PATCH: 202, PUT: 201 }[method] ?? 404);
    response.setHeader("location", url).end(found);
  };
  const server = createServer({ cert, key }, (request, response) => void respond(request, response)).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const authorityFile = join(emptyFolder(), "authority.pem");
  writeFileSync(authorityFile, authority.certificate);
  return { host: `127.0.0.1:${(server.address() as AddressInfo).port}`, authorityFile, manifests };
}

test("the chart installs the image, whose entry point runs this version with Node's flags", async () => {
  const archive = released("signalman-image-VERSION.tar");
  const [{ RepoTags }] = JSON.parse(await typeWell(["tar", "-xOf", archive, "manifest.json"], inRoot)) as [
    { RepoTags: [string] },
  ];
  const objects = await typeWell([findHelm()!, "template", released("signalman-chart-VERSION.tgz")], inRoot);
  expect(objects).toContain(`image: "${RepoTags[0].replace("docker.io/library/", "")}"`);

  const container = (await typeWell(["buildah", "from", "--quiet", `docker-archive:${archive}`], inRoot)).trim();
  onTestFinished(async () => void (await typeWell(["buildah", "rm", container], inRoot)));
  const inspected = JSON.parse(await typeWell(["buildah", "inspect", container], inRoot)) as {
    OCIv1: { config: { Entrypoint: string[] } };
  };
  const signalman = (...args: string[]) =>
    type(["buildah", "run", container, "--", ...inspected.OCIv1.config.Entrypoint, ...args], inRoot);
  expect((await signalman("--version")).stdout).toBe(`signalman ${version}\n`);
  // Without the flags, there would be UnsafeRuntime too.
  expect((await signalman("run", "--no-app", "--no-watcher")).stderr.match(/\[\w+\]$/gm)).toEqual(["[SettingConflict]"]);
});

test.each([
  // The numbers are those of the field `e_machine` in a program's ELF header.
  ["amd64", "signalman-image-VERSION.tar", 0x3e],
  ["arm64", "signalman-image-VERSION-arm64.tar", 0xb7],
])("the image for %s declares that architecture, and its git is built for it", async (processor, file, machine) => {
  const archive = released(file);
  const textOf = (name: string) => typeWell(["tar", "-xOf", archive, name], inRoot);
  const [{ Config, Layers }] = JSON.parse(await textOf("manifest.json")) as [{ Config: string; Layers: string[] }];
  expect(JSON.parse(await textOf(Config))).toMatchObject({ architecture: processor });
  const folder = emptyFolder();
  const extractGit = 'for layer; do tar -xOf "$0" "$layer" | tar -x usr/bin/git 2>/dev/null && break; done';
  await typeWell(["sh", "-c", extractGit, archive, ...Layers.toReversed()], { folder });
  expect(readFileSync(join(folder, "usr/bin/git")).readUInt16LE(18)).toBe(machine);
});

test("each architecture's image has its own base layer, which contains its Node", async () => {
  const baseOf = async (file: string) => {
    const text = await typeWell(["tar", "-xOf", released(file), "manifest.json"], inRoot);
    return (JSON.parse(text) as [{ Layers: [string] }])[0].Layers[0];
  };
  expect(await baseOf("signalman-image-VERSION-arm64.tar")).not.toBe(await baseOf("signalman-image-VERSION.tar"));
});

test("the workflow pushes both images under one tag, and the chart, and passes their digests on for signing", async () => {
  await typeWell(["bash", "-ec", publishingStep("Join the images of both processors")], inRoot);
  onTestFinished(async () => void (await typeWell(["buildah", "manifest", "rm", "signalman-release"], inRoot)));
  const { host, authorityFile, manifests } = await startRegistry();
  const push = publishingStep("Push the image and the chart").replaceAll("ghcr.io", host);
  expect(push).toContain(`image="${host}/`);
  const RUNNER_TEMP = emptyFolder();
  const GITHUB_OUTPUT = join(RUNNER_TEMP, "output");
  const env = { VERSION: version, GITHUB_REPOSITORY: "Acme/Signalman", RUNNER_TEMP, GITHUB_OUTPUT, SSL_CERT_FILE: authorityFile };
  await typeWell(["bash", "-ec", push], { ...inRoot, path: [dirname(findHelm()!)], env });

  const index = manifests.get(`/v2/acme/signalman/manifests/${version}`)!;
  const chart = manifests.get(`/v2/acme/signalman/charts/signalman/manifests/${version}`)!;
  const images = (JSON.parse(String(index)) as { manifests: { platform: { architecture: string } }[] }).manifests;
  expect(images.map((it) => it.platform.architecture).toSorted()).toEqual(["amd64", "arm64"]);
  expect(readFileSync(GITHUB_OUTPUT, "utf8").trimEnd().split("\n")).toEqual([
    `image=${host}/acme/signalman`,
    `image-digest=sha256:${hash("sha256", index)}`,
    `chart=${host}/acme/signalman/charts/signalman`,
    `chart-digest=sha256:${hash("sha256", chart)}`,
  ]);
});

test("V8 stores nearly all of the program's source with one byte per character", async () => {
  const folder = emptyFolder();
  await typeWell(["tar", "-xf", released("signalman-VERSION.tgz")], { folder });
  const texts = globSync(join(folder, "package/dist/src/*.js")).map((it) => readFileSync(it, "utf8"));
  const lengthOf = (some: readonly string[]) => some.reduce((sum, it) => sum + it.length, 0);
  // The build cannot escape a character in a tagged template, so one small file keeps one.
  const wide = texts.filter((it) => /[\u0100-\uffff]/.test(it));
  expect(lengthOf(wide) / lengthOf(texts)).toBeLessThan(0.01);
});

test("the checksums match", async () => {
  const sums = released("SHA256SUMS");
  expect((await typeWell(["sha256sum", "--check", sums], { folder: dirname(sums) })).match(/: OK$/gm)).toHaveLength(6);
});

test("actionlint finds nothing in the repository's workflows, or in the example workflows", async () => {
  expect(await type(["actionlint"], inRoot)).toEqual({ status: 0, stdout: "", stderr: "" });
  const folder = emptyFolder();
  const lint = (text: string) => {
    writeFileSync(join(folder, "workflow.yaml"), text);
    return type(["actionlint", "workflow.yaml"], { folder });
  };
  for (const example of exampleWorkflows) expect(await lint(example)).toMatchObject({ status: 0, stdout: "" });
  expect((await lint(exampleWorkflows[0]!.replace("runs-on", "run-on"))).status).toBe(1);
});

test("npm version replaces the version in all manifests and examples, and creates the tag that publishes", async () => {
  const inClone = await clone();
  await typeWell(["npm", "version", "99.0.0"], { ...inClone, path: [dirname(process.execPath)] });
  const find = async (text: string, ...places: string[]) =>
    await type(["git", "grep", "-wF", text, "release-99.0.0", "--", ...places], inClone);
  expect(await find(version, "deploy", "README.md")).toEqual({ status: 1, stdout: "", stderr: "" });
  expect(await find(`v${version}`, "docs")).toEqual({ status: 1, stdout: "", stderr: "" });
});

test("the workflow tags the source with the built program, also when it runs a second time", async () => {
  const run = publishingStep("Tag the built actions");
  const origin = await clone();
  for (const { folder } of [await clone(), await clone()]) {
    await typeWell(["git", "remote", "set-url", "origin", origin.folder], { folder });
    await typeWell(["ln", "-s", join(root, "release")], { folder });
    await typeWell(["bash", "-ec", run], { folder, env: { VERSION: version } });
  }
  await typeWell(["git", "checkout", `v${version}`], origin);
  const env = { INPUT_FILES: "deploy/example-notification.yaml", PATH: "" };
  expect(await type([process.execPath, "scripts/action/check.ts"], { ...origin, env })).toMatchObject({ status: 0, stdout: "" });
});
