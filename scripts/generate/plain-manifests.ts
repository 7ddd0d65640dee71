import { parse, stringify } from "yaml";
import { renderChart } from "./helm.ts";

interface PlainManifest {
  /** Templates of the chart, in the order in which their objects stand in the file. */
  readonly templates: readonly string[];
  readonly set: readonly string[];
  /** Comment and objects that the chart does not have. */
  readonly head: string;
}

const made = "# Made by `npm run generate` from deploy/chart. Do not edit.\n#\n";

/** Helm makes a release's namespace itself, and has no labels for it. */
const signalmanHead = `# Installs Signalman in Fleet's management cluster, without Helm.
#
# This file is the base of overlays/recommended, which has the recommended settings: docs/reference/install.md#with-kubectl.
#
# The GitHub App's keys come from the Secret \`signalman-github-app\` (APP_ID, PRIVATE_KEY, WEBHOOK_SECRET).
# Create it before or after you apply this file.
# Without WEBHOOK_SECRET no inbound traffic is needed.
apiVersion: v1
kind: Namespace
metadata:
  name: signalman
  labels:
    app.kubernetes.io/name: signalman
    pod-security.kubernetes.io/enforce: restricted
---
`;

const plainManifests: Readonly<Record<string, PlainManifest>> = {
  "deploy/signalman.yaml": {
    templates: ["rights.yaml", "deployment.yaml", "disruption-budget.yaml", "service.yaml"],
    // Users who want an Ingress add their own.
    set: ["publicUrl=https://signalman.example.com", "ingress.enabled=false"],
    head: signalmanHead,
  },
  "deploy/secrets-all-namespaces.yaml": {
    templates: ["secrets-all-namespaces.yaml"],
    set: [],
    head: `# Lets Signalman read the Secrets that Notifications name, in any namespace: by name, one at a time, never listed or watched.
# overlays/recommended leaves this file out, and has the Role of secrets-one-namespace.yaml instead.
`,
  },
  "deploy/secrets-one-namespace.yaml": {
    templates: ["secrets-one-namespace.yaml"],
    set: ["secrets.namespaces={fleet-default}"],
    head: `# In place of secrets-all-namespaces.yaml: Signalman may read the Secrets of one namespace (here fleet-default), and of no other.
# \`resourceNames\` narrows it to single Secrets.
`,
  },
  "deploy/tenant-roles.yaml": {
    templates: ["tenant-roles.yaml", "lease-reader.yaml"],
    set: [],
    head: "# Roles for the people who write or read Notifications. Bind them in a workspace: docs/guide/rancher.md.\n",
  },
  "deploy/rancher-backup.yaml": {
    templates: ["rancher-backup.yaml"],
    set: ["rancherBackup.enabled=true"],
    head: "# Tells rancher-backup what belongs to Signalman. A Backup must name this set: docs/guide/rancher.md.\n",
  },
  "deploy/pod-monitor.yaml": {
    templates: ["pod-monitor.yaml"],
    set: ["podMonitor.enabled=true"],
    head: "# Makes the Prometheus operator scrape every replica: the alerts in alerts.yaml need all of them.\n",
  },
  "deploy/alerts.yaml": {
    templates: ["alerts.yaml"],
    set: ["alerts.enabled=true"],
    head: `#   kubectl apply -f deploy/pod-monitor.yaml -f deploy/alerts.yaml        # needs the Prometheus operator
#
# The content of \`spec\` is a plain Prometheus rule file.
`,
  },
};

/** The manifests for `kubectl apply`, as the chart makes them: path from the repository's root, and text. */
export function plainManifestFiles(helm: string): ReadonlyMap<string, string> {
  const files = Object.entries(plainManifests).map(([path, { templates, set, head }]) => {
    const objects = templates.map((template) => withoutSources(renderChart(helm, { set, only: [template] })));
    return [path, `${made}${head}${objects.join("---\n")}`] as const;
  });
  return new Map([...files, ...Object.entries(renderOverlay(helm))]);
}

interface Deployment {
  readonly spec: { readonly template: { readonly spec: { readonly containers: readonly [{ readonly args: unknown }] } } };
}

/** The files that overlays/recommended/kustomization.yaml adds to deploy/. */
function renderOverlay(helm: string): Readonly<Record<string, string>> {
  const render = (template: string) => withoutSources(renderChart(helm, { set: ["recommended=byApp"], only: [template] }));
  const [{ args }] = (parse(render("deployment.yaml")) as Deployment).spec.template.spec.containers;
  return {
    "overlays/recommended/arguments.yaml": `${made}# A patch for the Deployment. Signalman uses only the Secrets that are labelled for it, and does not receive GitHub's webhooks.
${stringify([{ op: "replace", path: "/spec/template/spec/containers/0/args", value: args }])}`,
    "overlays/recommended/cluster-notification.yaml": `${made}# Gives the commits of every GitRepo statuses, comments and a history.
${withoutHelmMetadata(render("notifications.yaml"))}`,
    "overlays/recommended/secrets.yaml": `${made}# Signalman may read the Secrets of fleet-default, by name.
${render("secrets-one-namespace.yaml")}`,
  };
}

/** The chart marks a Notification as a hook and as owned by a release. Neither is true of one that kubectl applies. */
function withoutHelmMetadata(rendered: string): string {
  const { apiVersion, kind, metadata, spec } = parse(rendered) as Record<string, unknown>;
  const { name, labels } = metadata as { name: string; labels: Record<string, string> };
  const { "app.kubernetes.io/managed-by": _helm, ...ownLabels } = labels;
  return stringify({ apiVersion, kind, metadata: { name, labels: ownLabels }, spec });
}

/** Helm says before each object which template it is of. */
function withoutSources(rendered: string): string {
  const lines = rendered.split("\n").filter((line) => !line.startsWith("# Source: "));
  return `${lines
    .join("\n")
    .replace(/^(?:---\n|\n)+/, "")
    .replaceAll(/\n+---\n+/g, "\n---\n")
    .trimEnd()}\n`;
}
