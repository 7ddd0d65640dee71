import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { released } from "./files.ts";
import { root, typeWell } from "./terminal.ts";

const bill = JSON.parse(readFileSync(released("signalman-VERSION.cdx.json"), "utf8")) as {
  components: readonly { name: string; version: string }[];
};
const bundled = bill.components.map((it) => `${it.name}@${it.version}`);

/** Runs the audit from SECURITY.md against a registry without advisories, and returns the packages that npm queried. */
async function auditedPackages(): Promise<readonly string[]> {
  const bodies: Buffer[] = [];
  const registry = createServer((request, response) => {
    void buffer(request).then((body) => {
      bodies.push(body);
      return response.setHeader("content-type", "application/json").end("{}");
    });
  });
  onTestFinished(() => void registry.close());
  await once(registry.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(registry.address() as AddressInfo).port}`;
  await typeWell(["npm", "audit", "--omit=dev", `--registry=${url}`, "--noproxy=127.0.0.1", "--no-update-notifier"], {
    folder: root,
  });
  return bodies
    .flatMap((body) => Object.entries(JSON.parse(String(gunzipSync(body))) as Record<string, string[]>))
    .flatMap(([name, versions]) => versions.map((version) => `${name}@${version}`));
}

test("the SBOM has every library in its pinned version", () => {
  expect(bundled).toEqual(expect.arrayContaining(Object.entries(manifest.dependencies).map((it) => it.join("@"))));
});

test("npm audit --omit=dev queries every library in the SBOM, and none of the tools", async () => {
  const audited = await auditedPackages();
  expect(bundled.filter((it) => !audited.includes(it))).toEqual([]);
  expect(audited).not.toContain(`vitest@${manifest.devDependencies.vitest}`);
});
