import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type BrowserContext, chromium } from "playwright-core";
import { patienceMs } from "../../patience.ts";

/** A headless Chromium without a sandbox or background network requests. */
const flags = [
  "--headless",
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

export interface Looks {
  readonly colorScheme: "light" | "dark";
  /** CSS pixels. */
  readonly viewport: { readonly width: number; readonly height: number };
}

/** Starts Chromium (`CHROMIUM`, otherwise Debian's) with a new profile; `close` stops it and removes the profile. */
export async function startChromium({
  colorScheme,
  viewport,
}: Looks): Promise<{ context: BrowserContext; close(): Promise<void> }> {
  const profile = await mkdtemp(join(tmpdir(), "signalman-chromium-"));
  const executablePath = process.env["CHROMIUM"] ?? "/usr/bin/chromium";
  const context = await chromium.launchPersistentContext(profile, { executablePath, args: flags, colorScheme, viewport });
  context.setDefaultTimeout(patienceMs);
  return {
    context,
    close: async () => {
      await context.close();
      await rm(profile, { recursive: true, force: true });
    },
  };
}
