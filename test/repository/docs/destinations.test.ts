import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { hostKindNames } from "../../../src/core/destination/kinds.ts";
import { createHostSchema } from "../../../src/core/destination/host-schema.ts";
import { secretSchema } from "../../../src/core/fields/secret-schema.ts";
import { destinations } from "../../../src/hosts/index.ts";
import { hosts, hostNames } from "../../../src/core/destination/hosts.ts";
import { root } from "./markdown.ts";
import { buildHostConfig } from "../../../src/core/destination/host-spec.ts";

/** `check-run.ts` is `checkRun`. */
const named = (file: string) => file.replace(/\.ts$/, "").replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
const exportsOf = (folder: string, isOne: (text: string) => boolean) =>
  readdirSync(join(root, folder))
    .filter((file) => file.endsWith(".ts") && !file.endsWith(".test.ts") && isOne(readFileSync(join(root, folder, file), "utf8")))
    .map(named);

const written = exportsOf("src/core/destination/kinds", (text) => /^export const \w+: HostKind</m.test(text));
const folders = ["src/destinations", ...hostNames.map((it) => `src/hosts/${it}`)];
const performed = folders.flatMap((it) => exportsOf(it, (text) => /^export const \w+: Destination</m.test(text)));

test("every type in src/core/destination/kinds/ is in the list, and has a schema", () => {
  expect(written.toSorted()).toEqual([...hostKindNames].toSorted());
  const offered = hostNames.flatMap((host) =>
    Object.keys(hosts[host].kinds).map(
      (it) => buildHostConfig({ [host]: createHostSchema(host, secretSchema).parse({ [it]: {} }) }).type,
    ),
  );
  expect(new Set(offered)).toEqual(new Set(hostKindNames));
});

test("every destination is in the list, and every type has one", () => {
  expect(performed.toSorted()).toEqual(Object.keys(destinations).toSorted());
  expect(Object.keys(destinations).toSorted()).toEqual([...hostKindNames, "webhook", "history"].toSorted());
});

test("every type has a row in docs/reference/git-hosts.md, a test, and an entry in the reference", () => {
  const page = readFileSync(join(root, "docs/reference/git-hosts.md"), "utf8");
  const reference = readFileSync(join(root, "docs/reference/notification.md"), "utf8");
  const tests = folders.flatMap((it) => readdirSync(join(root, it))).map((it) => it.replace(".test.ts", ".ts"));
  for (const name of Object.keys(hosts.github.kinds)) {
    expect(page, name).toContain(`\n| \`${name}\` |`);
    expect(reference, name).toContain(`.github.${name}`);
    expect(
      tests.filter((it) => named(it) === name),
      name,
    ).toHaveLength(2);
  }
});
