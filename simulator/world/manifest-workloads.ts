/** A workload, as a BundleDeployment names it. */
export interface ManifestWorkload {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
}

/** The workloads in a cluster's manifest, each with its first image. The only template is `{{ .Values.image.tag }}`. */
export function manifestWorkloads(manifest: string): readonly (ManifestWorkload & { readonly image: string })[] {
  const tag = /\bimage:\n {2}tag: (\S+)/.exec(manifest)?.[1] ?? "latest";
  const found = manifest.matchAll(/^kind: (Deployment|StatefulSet|DaemonSet)\nmetadata:\n {2}name: (\S+)\n[^]*? image: (.+)/gm);
  return Array.from(found, ([, kind = "", name = "", image = ""]) => ({
    apiVersion: "apps/v1",
    kind,
    name,
    image: image.replace("{{ .Values.image.tag }}", tag),
  }));
}

/** An image is missing if it is under `nowhere/`, or if its version has the letter l in place of a 1. */
export function isMissingImage(image: string): boolean {
  return /^nowhere\/|:[\d.]+l$/.test(image);
}
