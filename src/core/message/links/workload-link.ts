import { linkTarget } from "../../text/escape-markdown.ts";

export const workloadLinkTitle = "Open the workload in Rancher";

/** A paragraph of Markdown, or none. */
export function workloadLink({ workloadUrl = "" }: { readonly workloadUrl?: string | undefined }): readonly string[] {
  const url = URL.parse(workloadUrl);
  return url === null ? [] : [`[${workloadLinkTitle}](${linkTarget(url)})\n`];
}
