import type { ShownRequest } from "../dry-run-io.ts";
import { formatRuleTitle } from "../explain/rule-origins.ts";
import type { TestMessage } from "./test-message.ts";

/** Formats a request as a block of an `.http` file. `comments` are whole lines. */
export function formatRequestBlock(
  { method, url, headers, body, isFollowUp }: ShownRequest,
  test: TestMessage,
  comments = "",
): string {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\n`);
  return `### ${formatRuleTitle(test.rule)}${isFollowUp === true ? ", follow-up" : ""}\n${comments}${method} ${url}\n${lines.join("")}\n${body}${body === "" ? "" : "\n"}\n`;
}
