import { mkdtemp, mkdir, rename, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import { waitForFolderChange, restartCheckMs } from "./folder-change.ts";

let folder = "";
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "signalman-folder-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
});

/** Mounts a Secret as the kubelet does: files are links through `..data`, which is replaced as a whole. */
async function mount(version: string, secret: Readonly<Record<string, string>>): Promise<void> {
  await mkdir(join(folder, `..${version}`));
  for (const [name, value] of Object.entries(secret)) {
    await writeFile(join(folder, `..${version}`, name), value);
    await symlink(`..data/${name}`, join(folder, name)).catch(() => {});
  }
  await symlink(`..${version}`, join(folder, "..new"));
  await rename(join(folder, "..new"), join(folder, "..data"));
}

/** Whether a change is detected within a few polls. */
async function isChangeSeen(path: string, change: () => Promise<void>): Promise<boolean> {
  const clock = new VirtualClock(0);
  const stopping = new AbortController();
  const changed = waitForFolderChange(path, { clock, signal: stopping.signal });
  await expect.poll(() => clock.nextMs()).toBe(restartCheckMs);
  await change();
  for (let looks = 1; looks <= 2; looks += 1) {
    clock.moveTo(looks * restartCheckMs);
    await Promise.race([changed, expect.poll(() => clock.nextMs()).toBeLessThan(Infinity)]);
  }
  stopping.abort();
  return await changed;
}

test("new keys in a mounted Secret are a change; remounting the same keys is not", async () => {
  await mount("1", { APP_ID: "1", PRIVATE_KEY: "a" });
  expect(await isChangeSeen(folder, () => mount("2", { APP_ID: "1", PRIVATE_KEY: "a" }))).toBe(false);
  expect(await isChangeSeen(folder, () => mount("3", { APP_ID: "2", PRIVATE_KEY: "b" }))).toBe(true);
});

test("a Secret that is created later is a change", async () => {
  expect(await isChangeSeen(folder, () => mount("1", { APP_ID: "1" }))).toBe(true);
  expect(await isChangeSeen(join(folder, "none"), async () => {})).toBe(false);
});
