import { createHash } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Clock } from "../../clock/clock.ts";
import { pause } from "../../clock/pause.ts";

/** The pause between two checks of a mounted Secret. The kubelet itself takes up to two minutes to update it. */
export const restartCheckMs = 10_000;

/**
 * Resolves with true once a file in the folder is changed, added or removed; with false if `signal` is aborted first. Polls,
 * because the kubelet updates a mounted Secret by swapping a symlink, which file events do not report reliably.
 */
export async function waitForFolderChange(
  folder: string,
  { clock, signal }: { clock: Clock; signal: AbortSignal },
): Promise<boolean> {
  const before = await hashFolder(folder);
  while (!signal.aborted) {
    await pause({ clock, ms: restartCheckMs, signal });
    if (!signal.aborted && (await hashFolder(folder)) !== before) return true;
  }
  return false;
}

/** A missing folder, as for an optional Secret, counts as empty. */
async function hashFolder(folder: string): Promise<string> {
  const names = await readdir(folder).catch(() => []);
  const hash = createHash("sha256");
  // The kubelet's own folders begin with two dots.
  for (const name of names.filter((it) => !it.startsWith("..")).toSorted()) {
    const content = await readFile(join(folder, name)).catch(() => Buffer.from("unreadable"));
    hash.update(`${name.length} ${name} ${content.length} `).update(content);
  }
  return hash.digest("hex");
}
