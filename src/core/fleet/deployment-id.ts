import type { BundleDeploymentRecord } from "./bundle-record.ts";

/** The content that a BundleDeployment is to run. Its deployment id is `CONTENT:OPTIONS`. */
export function getContentId({ deploymentId }: BundleDeploymentRecord): string {
  return deploymentId.split(":", 1)[0] ?? "";
}
