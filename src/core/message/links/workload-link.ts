import { toMarkdownUrl } from "../../text/escape-markdown.ts";

export const workloadLinkTitle = "Open the workload in Rancher";

/** The link to the workload in Rancher, as a paragraph of Markdown; empty without a valid URL. */
export function formatWorkloadLink({ workloadUrl = "" }: { readonly workloadUrl?: string | undefined }): readonly string[] {
  const url = URL.parse(workloadUrl);
  return url === null ? [] : [`[${workloadLinkTitle}](${toMarkdownUrl(url)})\n`];
}
