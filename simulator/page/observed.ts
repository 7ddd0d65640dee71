import { demoNames, type DemoWorld } from "../demo-world.ts";
import type { ProductProcess } from "../product-process.ts";
import { kinds } from "../world/kubernetes-kind.ts";
import type { Chronicle } from "./chronicle.ts";
import type { StatusView } from "./demo-view.ts";

/** The sources from which the page's view is made. */
export interface Observed {
  readonly world: DemoWorld;
  readonly chronicle: Chronicle;
  readonly product: Pick<ProductProcess, "pid" | "opsUrl">;
  /** The demo's start, in milliseconds since the epoch. All times on the page are relative to it. */
  readonly startMs: number;
  readonly step: string | null;
  readonly explanation: string;
  readonly boardUrl: string;
}

export function headOf({ repository }: DemoWorld): string {
  return repository.git.head(repository.defaultBranch) ?? "";
}

/** The first line of the commit's message; "" if there is no such commit. */
export function subjectOf({ repository }: DemoWorld, sha: string): string {
  return repository.git.lookup(sha)?.message.split("\n")[0] ?? "";
}

/** The newest status of each context on a commit. */
export function statusesOf({ gitHub }: DemoWorld, sha: string): readonly StatusView[] {
  const latest = [...gitHub.latestStatuses(demoNames.repository, sha).values()];
  return latest.map(({ context, state, description }) => ({ context, state, description: description ?? "" }));
}

/** The commit that the GitRepo is pinned to, "" if it follows its branch; null if there is no GitRepo yet. */
export function pinnedTo({ objects }: DemoWorld): string | null {
  const object = objects.find(kinds.gitRepo, { namespace: demoNames.namespace, name: demoNames.gitRepo });
  if (object === undefined) return null;
  return (object.spec as { readonly revision?: string } | undefined)?.revision ?? "";
}
