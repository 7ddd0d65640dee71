import { type ReadSettings, readSettings } from "../../settings/settings.ts";
import { settingsTable } from "../../settings/settings-table.ts";
import type { Invocation } from "../invocation.ts";

/** The variables without which `explain` would read another cluster, or judge in another way. */
const { kubeconfig, agentCheckinIntervalMs, repositoryPolicy } = settingsTable;
const essential = new Set([kubeconfig, agentCheckinIntervalMs, repositoryPolicy].map((it): string => it.variable));

/**
 * Reads the settings of `explain`. A terminal may have an APP_ID or a proxy that is meant for another program. If such a variable
 * is unusable, `explain` goes on without the git host, and `whyNoHost` says why.
 */
export function readExplainSettings({ args, env }: Invocation): { read: ReadSettings; whyNoHost: string } {
  const whole = readSettings("explain", { args, env });
  if (whole.kind !== "refused") return { read: whole, whyNoHost: "" };
  const kept = Object.fromEntries(Object.entries(env).filter(([name]) => essential.has(name)));
  return { read: readSettings("explain", { args, env: kept }), whyNoHost: whole.problems.map((it) => it.message).join(" ") };
}
