import { repositoryKeyOf } from "../../git/parse-repository.ts";
import type { App } from "./apps.ts";

/**
 * A text that distinguishes each app from other apps with the same name: its repository, or within one repository its Bundle or
 * GitRepo. Apps whose name is unique are left out. `keyOf` gives the name to compare.
 */
export function originsOf(apps: readonly App[], keyOf = (app: App) => app.name): ReadonlyMap<App, string> {
  const twins = [...Map.groupBy(apps, keyOf).values()].filter((it) => it.length > 1);
  return new Map(
    twins.flatMap((same) => {
      const repositories = new Set(same.map(repositoryOf));
      const isShared = (app: App) => same.some((it) => it !== app && repositoryOf(it) === repositoryOf(app));
      const isOfNamespaces = new Set(same.map((it) => it.namespace)).size > 1;
      return same.map((app) => {
        const within = isShared(app) && sourceOf(app, { isOfNamespaces });
        return [app, [repositories.size > 1 && repositoryOf(app), within].filter(Boolean).join(" ")] as const;
      });
    }),
  );
}

/** The app's repository, such as `acme/deploy`. An address that names no repository, such as a chart's, is returned unchanged. */
function repositoryOf({ stages }: App): string {
  const { repo = "" } = stages[0]?.history ?? {};
  return repositoryKeyOf(repo).replace(/^[^/]*\//, "") || repo;
}

function sourceOf({ stages, namespace }: App, { isOfNamespaces }: { readonly isOfNamespaces: boolean }): string {
  const { whole, bundle, gitRepo = "" } = stages[0]?.history ?? {};
  return `${isOfNamespaces ? `${namespace}/` : ""}${(whole && bundle?.name) ?? gitRepo}`;
}
