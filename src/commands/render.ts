import { toOneLine } from "../core/text/one-line.ts";
import { traceRule } from "../core/notification/resolving/trace-rule.ts";
import { formatRuleTitle, isMergedRule, toOriginsJson, formatOrigins } from "./explain/rule-origins.ts";
import type { ShownRequest } from "./dry-run-io.ts";
import { getFailureCode, renderTestMessage } from "./render/render-test-message.ts";
import { formatRequestBlock } from "./render/format-request.ts";
import type { TestMessage } from "./render/test-message.ts";
import { type TestCommandContext, defineTestMessageCommand } from "./render/test-message-command.ts";

/**
 * `render FILE… --event E`: prints the HTTP requests that Notifications would send for a sample rollout, or for the rollout of
 * `--gitrepo`. Sends nothing. Bodies are exact; secrets are shown as `***`.
 * Exit codes: 0 success; 1 a Notification is invalid or a request cannot be built; 2 wrong usage or an unreadable file.
 */
export const renderCommand = defineTestMessageCommand("render", async (call) => {
  const { tests, stdout, printNote } = call;
  let exitCode = 0;
  for (const test of tests) {
    const { requests, skipReason, assumptions, failure } = await renderTestMessage(test, call);
    for (const request of requests) stdout.write(formatOutput(request, test, call));
    for (const it of assumptions) printNote(`${formatRuleTitle(test.rule)}: ${it}`);
    if (skipReason !== "") printNote(`${formatRuleTitle(test.rule)} sends nothing: ${toOneLine(skipReason)}`);
    if (failure === null) continue;
    printNote(`${formatRuleTitle(test.rule)}: ${toOneLine(failure.reason)} [${getFailureCode(failure)}]`);
    exitCode = 1;
  }
  return exitCode;
});

/**
 * Formats a request as a block of an `.http` file, or as one line of JSON. A destination that is merged from several levels also
 * shows the origins of its fields.
 */
function formatOutput(request: ShownRequest, test: TestMessage, { settings, notifications }: TestCommandContext): string {
  const { rule } = test;
  const traced = traceRule(rule, notifications);
  const showsOrigins = isMergedRule({ rule, traced });
  if (settings.renderOutput === "text") return formatRequestBlock(request, test, showsOrigins ? formatOrigins(traced, "# ") : "");
  const { notification, destination, target } = rule;
  const origins = showsOrigins && toOriginsJson({ rule, traced });
  return `${JSON.stringify({ notification, destination, target, event: settings.event, request, ...origins })}\n`;
}
