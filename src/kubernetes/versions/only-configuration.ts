import { posix } from "node:path";
import { toArray } from "../../core/fleet/raw-value.ts";
import { type BundleFiles, joinPath } from "./bundle-files.ts";
import { hasSubcharts } from "./chart-images.ts";
import { findKustomization } from "./kustomize.ts";

/** The kinds that are known to run nothing, by API group. An operator may create Pods for any other kind. */
const passiveKinds = new Set(
  Object.entries({
    "": "ConfigMap Secret Namespace ServiceAccount Service ResourceQuota LimitRange PersistentVolume PersistentVolumeClaim",
    "apiextensions.k8s.io": "CustomResourceDefinition",
    "rbac.authorization.k8s.io": "Role RoleBinding ClusterRole ClusterRoleBinding",
    "networking.k8s.io": "NetworkPolicy Ingress IngressClass",
    "storage.k8s.io": "StorageClass",
    "scheduling.k8s.io": "PriorityClass",
    policy: "PodDisruptionBudget",
    "cert-manager.io": "Issuer ClusterIssuer Certificate",
    "external-secrets.io": "ExternalSecret SecretStore ClusterSecretStore",
    "bitnami.com": "SealedSecret",
    "monitoring.coreos.com": "PrometheusRule ServiceMonitor PodMonitor",
    "metallb.io": "IPAddressPool L2Advertisement BGPAdvertisement",
  }).flatMap(([group, kinds]) => kinds.split(" ").map((kind) => `${group}/${kind}`)),
);

/** Comments, and the actions of a template that print nothing. */
const noOutputLine = /^(?:#.*|\{\{-? ?(?:if|else|end|range|with)\b[^{}]*\}\})?$/;

/** True if a Bundle has manifests, and all are known to run nothing. The files of all its targets count. May throw. */
export function isOnlyConfiguration(files: BundleFiles): boolean {
  let hasManifests = false;
  for (const name of files.names) {
    const folder = posix.dirname(name);
    if (posix.basename(name) === "Chart.yaml") {
      if (hasSubcharts(folder, files)) return false;
    } else if (name === findKustomization(folder, files)) {
      if (!readsOnlyManifests(name, files)) return false;
    } else if (isManifest(name, files)) {
      const documents = files.splitDocuments(files.readText(name)).filter((it) => !isEmpty(it));
      if (!documents.every(isPassive)) return false;
      hasManifests ||= documents.length > 0;
    }
  }
  return hasManifests;
}

/** Helm renders a template of any extension. A packed chart counts too, so that the Bundle is not classified as configuration. */
function isManifest(name: string, files: BundleFiles): boolean {
  const base = posix.basename(name);
  if (`/${name}`.includes("/templates/")) return !/^_.*\.tpl$|^NOTES\.txt$/.test(base);
  const isValues = base.startsWith("values") && files.has(joinPath(posix.dirname(name), "Chart.yaml"));
  return /\.(?:ya?ml|json|tgz)$/.test(base) && !/^fleet\.ya?ml$/.test(base) && !isValues;
}

function readsOnlyManifests(name: string, files: BundleFiles): boolean {
  const { resources, bases, components, ...others } = files.readObject(name);
  const paths = [resources, bases, components].flatMap(toArray).map((it) => joinPath(posix.dirname(name), it));
  return (
    !Object.keys(others).some((it) => /^helm|^generators$/.test(it)) &&
    paths.every((it) => (files.has(it) ? isManifest(it, files) : findKustomization(it, files) !== undefined))
  );
}

function isEmpty(document: string): boolean {
  for (const [line] of document.matchAll(/\S.*/g)) if (!noOutputLine.test(line.trimEnd())) return false;
  return true;
}

/** CRDs are too long to parse, and templates are not valid YAML. So only the lines without indentation are read. */
function isPassive(document: string): boolean {
  // "?/" stands for a missing, repeated or templated value. It matches no entry of `passiveKinds`.
  const field = (name: string) => {
    const [line = "", another] = document.match(new RegExp(`^${name}:.*`, "gm")) ?? [];
    return another === undefined ? (/^\w+: +["']?([\w./-]+)["']? *(?:#.*)?$/.exec(line)?.[1] ?? "?/") : "?/";
  };
  const group = field("apiVersion").split("/").at(-2) ?? "";
  // An action that is not indented can print further objects.
  const staysInside = (line: string) => noOutputLine.test(line.trimEnd()) || /\| ?n?indent [1-9]/.test(line);
  return passiveKinds.has(`${group}/${field("kind")}`) && (document.match(/^\{\{.*/gm) ?? []).every(staysInside);
}
