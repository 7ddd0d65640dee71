/** The fields of an override and its GitRepo, for each way in which an override can select GitRepos. */
const layouts = {
  name: (app: string) => ({ gitRepos: { names: [app] } }),
  label: (app: string) => ({ gitRepos: { selector: { matchLabels: { fleet: "main", app } } } }),
  pattern: (app: string) => ({ gitRepos: { names: [`*${app.slice(1)}*`] } }),
  namespace: () => ({}),
  "shared GitRepo": (app: string) => ({ gitRepos: { names: [app, "app-0*"] } }),
  "missing GitRepo": (app: string) => ({ gitRepos: { names: [`${app}y`] } }),
};

export type Layout = keyof typeof layouts;
export const layoutNames = Object.keys(layouts) as readonly Layout[];

interface Options {
  readonly layout?: Layout;
  readonly url?: string;
  readonly when?: string;
}

const apiVersion = "signalman.dev/v1alpha1";

/** Creates a default Notification, and `count` GitRepos of one repository with one override each. */
export function makeOverrides(count: number, { layout = "name", url = "https://example.com", when = "" }: Options = {}) {
  const hookTo = (path: string) => [{ name: "hook", webhook: { url: `${url}/${path}` }, ...(when !== "" && { when }) }];
  const places = Array.from({ length: count }, (_, index) => ({
    name: `app-${index}x`,
    namespace: layout === "namespace" ? `team-${index}` : "fleet-default",
  }));
  return {
    top: { apiVersion, kind: "ClusterNotification", metadata: { name: "hook" }, spec: { destinations: hookTo("all") } },
    overrides: places.map(({ name, namespace }) => ({
      apiVersion,
      kind: "Notification",
      metadata: { name: `hook-${name}`, namespace },
      spec: { overrides: "hook", ...layouts[layout](name), destinations: hookTo(name) },
    })),
    gitRepos: places.map(({ name, namespace }) => ({
      apiVersion: "fleet.cattle.io/v1alpha1",
      kind: "GitRepo",
      metadata: { name, namespace, labels: { fleet: "main", app: name } },
      spec: { repo: "https://git.example.com/acme/deploy" },
    })),
  };
}
