import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { loadCredentials } from "./credentials.ts";

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "signalman-kubeconfig-"));
});
afterEach(async () => {
  await rm(folder, { recursive: true });
});

interface Written {
  readonly server?: string;
  readonly context?: string;
  readonly user?: object;
}

async function write(
  file: string,
  { server = "https://a.example.com", context = "default", user = {} }: Written,
): Promise<string> {
  const config = {
    clusters: [{ name: "default", cluster: { server } }],
    users: [{ name: "default", user }],
    contexts: [{ name: "default", context: { cluster: "default", user: "default" } }],
    "current-context": context,
  };
  await writeFile(join(folder, file), JSON.stringify(config));
  return join(folder, file);
}

async function load(...paths: readonly string[]) {
  return await loadCredentials(paths.join(delimiter), new VirtualClock(0));
}

test("tokenFile is relative to the kubeconfig, and is read again after each invalidation", async () => {
  const path = await write("config", { user: { tokenFile: "secrets/token" } });
  await mkdir(join(folder, "secrets"));
  const credentials = await load(path);
  await expect(credentials.authorize()).rejects.toThrow("secrets/token");
  for (const token of ["one", "two"]) {
    await writeFile(join(folder, "secrets/token"), `${token}\n`);
    credentials.invalidate();
    expect((await credentials.authorize()).headers).toEqual({ authorization: `Bearer ${token}` });
  }
  await credentials.close();
});

test("with several kubeconfig files, missing files are skipped and the first file that sets a value wins", async () => {
  const one = await write("one", { context: "" });
  const two = await write("two", { server: "https://b.example.com" });
  const missing = join(folder, "missing");
  expect((await load(missing, two)).server).toBe("https://b.example.com");
  expect((await load(two, missing)).server).toBe("https://b.example.com");
  expect((await load(one, "", two)).server).toBe("https://a.example.com");
  await expect(load(missing, missing)).rejects.toThrow("ENOENT");
});
