import type { KubernetesResource } from "./resource-path.ts";

const fleet = { group: "fleet.cattle.io", version: "v1alpha1" } as const;
const rbac = { group: "rbac.authorization.k8s.io", version: "v1" } as const;
const monitoring = { group: "monitoring.coreos.com", version: "v1" } as const;
const signalman = { group: "signalman.dev", version: "v1alpha1" } as const;

/** Every resource that Signalman reads or writes. */
export const resources = {
  gitRepos: { ...fleet, plural: "gitrepos" },
  helmOps: { ...fleet, plural: "helmops" },
  bundles: { ...fleet, plural: "bundles" },
  bundleDeployments: { ...fleet, plural: "bundledeployments" },
  clusters: { ...fleet, plural: "clusters" },
  clusterGroups: { ...fleet, plural: "clustergroups" },
  gitRepoRestrictions: { ...fleet, plural: "gitreporestrictions" },
  imageScans: { ...fleet, plural: "imagescans" },
  fleetPolicies: { ...fleet, plural: "policies" },
  jobs: { group: "batch", version: "v1", plural: "jobs" },
  notifications: { ...signalman, plural: "notifications" },
  clusterNotifications: { ...signalman, plural: "clusternotifications" },
  deliveries: { ...signalman, plural: "deliveries" },
  rolloutHistories: { ...signalman, plural: "rollouthistories" },
  leases: { group: "coordination.k8s.io", version: "v1", plural: "leases" },
  kubernetesEvents: { group: "events.k8s.io", version: "v1", plural: "events" },
  secrets: { group: "", version: "v1", plural: "secrets" },
  configMaps: { group: "", version: "v1", plural: "configmaps" },
  pods: { group: "", version: "v1", plural: "pods" },
  services: { group: "", version: "v1", plural: "services" },
  deployments: { group: "apps", version: "v1", plural: "deployments" },
  roles: { ...rbac, plural: "roles" },
  roleBindings: { ...rbac, plural: "rolebindings" },
  clusterRoles: { ...rbac, plural: "clusterroles" },
  clusterRoleBindings: { ...rbac, plural: "clusterrolebindings" },
  namespaces: { group: "", version: "v1", plural: "namespaces" },
  prometheuses: { ...monitoring, plural: "prometheuses" },
  prometheusAgents: { ...monitoring, version: "v1alpha1", plural: "prometheusagents" },
  thanosRulers: { ...monitoring, plural: "thanosrulers" },
  prometheusRules: { ...monitoring, plural: "prometheusrules" },
  podMonitors: { ...monitoring, plural: "podmonitors" },
} as const satisfies Readonly<Record<string, KubernetesResource>>;
