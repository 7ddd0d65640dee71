import { parseRepositoryKey } from "../../git/parse-repository.ts";
import type { HistoryApp } from "./apps.ts";

/**
 * A text that distinguishes each app from other apps with the same name: its repository, or within one repository its Bundle or
 * GitRepo. Apps whose name is unique are omitted. `getKey` returns the name to compare.
 */
export function describeAppOrigins(
  apps: readonly HistoryApp[],
  getKey = (app: HistoryApp) => app.name,
): ReadonlyMap<HistoryApp, string> {
  const duplicates = [...Map.groupBy(apps, getKey).values()].filter((it) => it.length > 1);
  return new Map(
    duplicates.flatMap((same) => {
      const repositories = new Set(same.map(formatRepository));
      const isShared = (app: HistoryApp) => same.some((it) => it !== app && formatRepository(it) === formatRepository(app));
      const spansNamespaces = new Set(same.map((it) => it.namespace)).size > 1;
      return same.map((app) => {
        const within = isShared(app) && formatSource(app, { spansNamespaces });
        return [app, [repositories.size > 1 && formatRepository(app), within].filter(Boolean).join(" ")] as const;
      });
    }),
  );
}

/** The app's repository, such as `acme/deploy`. An address that names no repository, such as a chart's, is returned unchanged. */
function formatRepository({ stages }: HistoryApp): string {
  const { repo = "" } = stages[0]?.history ?? {};
  return parseRepositoryKey(repo).replace(/^[^/]*\//, "") || repo;
}

function formatSource({ stages, namespace }: HistoryApp, { spansNamespaces }: { readonly spansNamespaces: boolean }): string {
  const { parent, bundle, gitRepo = "" } = stages[0]?.history ?? {};
  return `${spansNamespaces ? `${namespace}/` : ""}${(parent && bundle?.name) ?? gitRepo}`;
}
