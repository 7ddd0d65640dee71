/**
 * Builds all release artifacts into `release/`, with the version in package.json. Publishes nothing. `npm run release --
 * registry.example.com/signalman` names the image's repository, which becomes the chart's default.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { parseDocument } from "yaml";
import manifest from "../package.json" with { type: "json" };
import { version } from "../src/telemetry/version.ts";
import { findHelm } from "./generate/helm.ts";

function fail(problem: string): never {
  console.error(`release: ${problem}`);
  process.exit(1);
}

function run(program: string, args: readonly string[], input = ""): void {
  const { status, error } = spawnSync(program, args, { input, stdio: ["pipe", "inherit", "inherit"] });
  if (status !== 0) fail(`"${[program, ...args].join(" ")}" ended with ${error?.message ?? status}.`);
}

interface Addresses {
  /** The two parts of the image's repository. */
  readonly registry: string;
  readonly path: string;
  /** Where the release workflow pushes the chart. undefined if the repository names no registry. */
  readonly chart: string | undefined;
}

function addressesOf(repository: string): Addresses {
  const [, registry = "", path = repository] = /^([^/]*[.:][^/]*)\/(.+)$/.exec(repository) ?? [];
  return { registry, path, chart: registry === "" ? undefined : `oci://${repository}/charts/signalman:${version}` };
}

/**
 * The npm package. Its manifest names no libraries, because they are bundled, and no scripts, because it has no source.
 * `setup` and `doctor` print commands for its `chart`.
 */
function buildPackage(chart: string | undefined): void {
  run(process.execPath, ["scripts/build.ts"]);
  const copy = "release/package";
  for (const path of [...manifest.files, "LICENSE", "README.md"]) cpSync(path, `${copy}/${path}`, { recursive: true });
  const { name, description, license, bin, type, engines } = manifest;
  const packed = { name, version, private: true, description, license, bin, type, engines, chart };
  writeFileSync(`${copy}/package.json`, `${JSON.stringify(packed, null, 2)}\n`);
  run("npm", ["pack", `./${copy}`, "--loglevel=warn", "--pack-destination=release"]);
  rmSync(copy, { recursive: true });
  cpSync("dist/signalman.cdx.json", `release/signalman-${version}.cdx.json`);
}

/** The files of the release's tag, which is what a runner downloads: the source, and the built program. */
function buildActions(): void {
  const files = `${execFileSync("git", ["ls-files", "-z"], { encoding: "utf8" })}dist\0`;
  run("tar", ["-czf", `release/signalman-actions-${version}.tgz`, "--null", "-T", "-"], files);
}

function buildChart(helm: string, { registry, path, chart }: Addresses): void {
  const copy = "release/chart";
  cpSync("deploy/chart", copy, { recursive: true });
  const values = parseDocument(readFileSync(`${copy}/values.yaml`, "utf8"));
  // The host has a value of its own, so that a mirror can replace it.
  values.setIn(["image", "registry"], registry);
  values.setIn(["image", "repository"], path);
  writeFileSync(`${copy}/values.yaml`, values.toString());
  const readme = readFileSync(`${copy}/README.md`, "utf8");
  writeFileSync(`${copy}/README.md`, readme.replace(" deploy/chart ", ` ${chart ?? `signalman-chart-${version}.tgz`} `));
  run(helm, ["package", copy, `--version=${version}`, `--app-version=${version}`, `--destination=${copy}`]);
  // Helm gives the chart's archive the same file name as npm gives the package.
  cpSync(`${copy}/signalman-${version}.tgz`, `release/signalman-chart-${version}.tgz`);
  rmSync(copy, { recursive: true });
}

/** The image file for each CPU architecture. The workflow combines them under one tag. */
const imageFiles = { arm64: `signalman-image-${version}-arm64.tar`, amd64: `signalman-image-${version}.tar` };

function buildImages(builder: string, repository: string): void {
  const image = `${repository}:${version}`;
  const isBuildah = builder === "buildah";
  // Debian 12's buildah does not pass the build platform to a Dockerfile.
  const flags = isBuildah ? ["--layers", `--build-arg=BUILDPLATFORM=linux/${process.arch.replace("x64", "amd64")}`] : [];
  for (const [processor, name] of Object.entries(imageFiles)) {
    const file = `release/${name}`;
    run(builder, ["build", ...flags, "--platform", `linux/${processor}`, "--tag", image, "."]);
    run(builder, isBuildah ? ["push", "--quiet", image, `docker-archive:${file}:${image}`] : ["save", "--output", file, image]);
  }
}

const [repository = "signalman", ...others] = process.argv.slice(2);
if (others.length > 0 || !/^([a-z\d][a-z\d.-]*:\d+\/)?[a-z\d][a-z\d._/-]*$/.test(repository)) {
  const found = JSON.stringify([repository, ...others].join(" "));
  fail(`${found} is not an image's repository. Write it in lowercase and without a tag: registry.example.com/signalman.`);
}
const helm = findHelm() ?? fail("helm is not on the PATH. Install it, or set HELM to its path.");
const builder =
  ["buildah", "docker"].find((it) => spawnSync(it, ["--version"]).status === 0) ??
  fail("neither buildah nor docker is on the PATH. Install one of them, for the image.");

process.chdir(dirname(import.meta.dirname));
rmSync("release", { recursive: true, force: true });
mkdirSync("release");
const addresses = addressesOf(repository);
buildPackage(addresses.chart);
buildActions();
buildChart(helm, addresses);
buildImages(builder, repository);
const sums = readdirSync("release").map((name) => `${hash("sha256", readFileSync(`release/${name}`))}  ${name}\n`);
writeFileSync("release/SHA256SUMS", sums.join(""));
console.log(`\nrelease/ has:\n${sums.join("")}`);
