import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";

interface Manifest {
  readonly name: string;
  readonly version: string;
  /** An SPDX expression. */
  readonly license: string;
}

interface BundledPackage extends Manifest {
  /** "" if the package has no licence file. */
  readonly licenceText: string;
}

/** The packages that these files belong to, each version once. */
export async function bundledPackages(files: readonly string[]): Promise<readonly BundledPackage[]> {
  const folders = new Set(files.flatMap((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file) ?? []));
  const packages = await Promise.all([...folders].sort().map(packageIn));
  return [...new Map(packages.map((it) => [`${it.name}@${it.version}`, it])).values()];
}

async function packageIn(folder: string): Promise<BundledPackage> {
  const { name, version, license } = JSON.parse(await readFile(join(folder, "package.json"), "utf8")) as Manifest;
  const file = (await readdir(folder)).find((it) => /^(licen[cs]e|copying)/i.test(it));
  return { name, version, license, licenceText: file === undefined ? "" : await readFile(join(folder, file), "utf8") };
}

/** The packages' licence texts, which must be included wherever their code is redistributed. */
export function licencesOf(packages: readonly BundledPackage[]): string {
  const texts = packages.map((it) => `${it.name} ${it.version}: ${it.license}\n\n${it.licenceText.trim()}\n`);
  return texts.join(`\n${"-".repeat(80)}\n\n`);
}

/** A bill of materials in CycloneDX's format. Scanners need it, because a bundle has no node_modules for them to read. */
export function billOf(program: Manifest, packages: readonly Manifest[]): string {
  const described = ({ name, version, license }: Manifest) => ({ name, version, licenses: [{ expression: license }] });
  const components = packages.map((it) => {
    return { type: "library", ...described(it), purl: `pkg:npm/${it.name.replace("@", "%40")}@${it.version}` };
  });
  const metadata = { component: { type: "application", ...described(program) } };
  return `${JSON.stringify({ bomFormat: "CycloneDX", specVersion: "1.5", version: 1, metadata, components }, null, 2)}\n`;
}
