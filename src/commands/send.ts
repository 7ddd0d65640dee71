import { isAppEvent } from "../core/event-schema/event-types.ts";
import { toOneLine } from "../core/text/one-line.ts";
import { systemClock } from "../clock/system-clock.ts";
import type { Settings } from "../settings/settings.ts";
import { isLiveEvent } from "./render/live-events.ts";
import { getFailureCode } from "./render/render-test-message.ts";
import { formatRequestBlock } from "./render/format-request.ts";
import { formatRuleTitle } from "./explain/rule-origins.ts";
import { type TestMessage, isFilteredOut, explainSkip } from "./render/test-message.ts";
import { defineTestMessageCommand } from "./render/test-message-command.ts";
import { testInstanceName } from "../settings/test-instance.ts";
import { isolateTestMessage } from "./send/isolate.ts";
import { type SendTestResult, sendTestMessage } from "./send/send-test-message.ts";
import { isOnHost, isWebhook } from "../core/destination/kinds.ts";
import { getHostTitle } from "../core/destination/account.ts";
import { quotePrintable } from "../core/fields/format-value.ts";
import type { DoctorFinding } from "./doctor/finding.ts";
import { createSecretChecker } from "./send/unusable-secrets.ts";

/**
 * `send FILE… --event E`: sends each request that `render` shows, once, and prints the result. This tests a receiver, its Secrets
 * and the network path.
 * Exit codes: 0 success; 1 a Notification is invalid or a message was not delivered; 2 wrong usage or an unreadable file.
 */
export const sendCommand = defineTestMessageCommand("send", async (call) => {
  const { tests, settings, signal, stdout, printNote, usageError } = call;
  const error = checkSampleOnHost(tests, settings);
  if (error !== "") return usageError(error);
  // A Secret in a file is often encrypted, or only a placeholder.
  for (const name of new Set(call.secretsInFiles))
    printNote(
      `the Secret ${quotePrintable(name)} in the files is not used: Secrets are read from the cluster. Apply it there first.`,
    );
  const options = { ...call, instance: { ...call.instance, name: testInstanceName } };
  const checkRuleSecrets = createSecretChecker(call);
  let exitCode = 0;
  for (const it of tests) {
    signal.throwIfAborted();
    const test = isolateTestMessage(it, systemClock.now());
    const sent = await sendTestMessage(test, options);
    const warnings = getResult(sent) === "delivered" ? await checkRuleSecrets(test.rule) : [];
    stdout.write(settings.renderOutput === "json" ? formatJson(sent, test, warnings) : formatText(sent, test));
    printNote(formatResultLine(sent, test));
    for (const warning of warnings) printNote(formatWarning(warning));
    if (sent.outcome.kind !== "delivered") exitCode = 1;
  }
  if (tests.some(isFilteredOut) && tests.every((it) => explainSkip(it) !== "")) printNote(describeAllFiltered(settings));
  return exitCode;
});

function describeAllFiltered({ event, gitRepo }: Settings): string {
  const sampleFlags = isAppEvent(event) ? "--app, --app-namespace, --app-label and --stage" : "--stage";
  const remedy =
    gitRepo === null
      ? `Change the sample with ${sampleFlags}, or use --gitrepo.`
      : "Check the filter, or try another app or GitRepo.";
  return `nothing was sent, because "when" filters out every message. The receiver was not tested. ${remedy}`;
}

/** The error if a sample would go to a git host, otherwise "". Nothing is sent then: a partial send would need manual cleanup. */
function checkSampleOnHost(tests: readonly TestMessage[], { gitRepo, event }: Settings): string {
  if (gitRepo !== null) return "";
  const sending = tests.filter((it) => explainSkip(it) === "");
  const onHost = listDestinations(sending.filter((it) => isOnHost(it.rule.config)));
  if (onHost.length === 0) return "";
  const webhooks = listDestinations(sending.filter((it) => isWebhook(it.rule.config)));
  const remedies = [
    ...(event !== "" && isLiveEvent(event) ? ["send the state of a real GitRepo with --gitrepo NAMESPACE/NAME"] : []),
    ...(webhooks.length === 0 ? [] : [`send only one webhook with --destination (${webhooks.join(", ")})`]),
    'preview all requests with "signalman render"',
  ];
  const names = onHost.map((it) => JSON.stringify(it)).join(", ");
  const hostTitle = getHostTitle(sending.find((it) => isOnHost(it.rule.config))?.rule.account ?? null);
  return `nothing was sent: the sample commit does not exist on ${hostTitle}, so ${names} cannot report on it. You can ${remedies.join(", or ")}.`;
}

function listDestinations(tests: readonly TestMessage[]): readonly string[] {
  return [...new Set(tests.map((it) => it.rule.destination))];
}

/** The results of a test message: the value in `--output json`, and the text for users. */
const resultLabels = {
  delivered: "was delivered",
  refused: "was not delivered",
  unknown: "may not have been delivered",
  silent: "sends nothing",
} as const;

function getResult({ outcome, skipReason }: SendTestResult): keyof typeof resultLabels {
  if (skipReason !== "") return "silent";
  return outcome.kind === "delivered" || outcome.kind === "unknown" ? outcome.kind : "refused";
}

/** Why the message was not delivered, or a note on its delivery; "" if there is neither. */
function getReason({ outcome, skipReason }: SendTestResult): string {
  if (outcome.kind === "retry") return `${outcome.reason}; send does not retry, but the installed Signalman would`;
  if (outcome.kind !== "delivered") return outcome.reason;
  return skipReason === "" ? (outcome.remark ?? "") : skipReason;
}

/** The requests as blocks of an `.http` file, with each response status as a comment. */
function formatText(sent: SendTestResult, test: TestMessage): string {
  const blocks = sent.requests.map(({ request, status }, index) => {
    // The outcome is that of the last request. It is "unknown" if that one may have arrived.
    const isUnsent = index === sent.requests.length - 1 && getResult(sent) === "refused";
    const withoutStatus = isUnsent ? "not sent" : "no response";
    const result = status === null ? withoutStatus : `response: ${status}`;
    return `${formatRequestBlock(request, test)}# ${result}\n\n`;
  });
  return blocks.join("");
}

/** One line per destination, even if it sends nothing. */
function formatJson(
  sent: SendTestResult,
  { rule: { notification, destination, target }, message: { event } }: TestMessage,
  warnings: readonly DoctorFinding[],
): string {
  const { requests, outcome } = sent;
  const code = outcome.kind === "delivered" ? "" : getFailureCode(outcome);
  const json = { notification, destination, target, event, outcome: getResult(sent), code, reason: getReason(sent), requests };
  return `${JSON.stringify({ ...json, ...(warnings.length > 0 && { warnings: warnings.map(formatWarning) }) })}\n`;
}

/** The result of a test message as one line for standard error. */
function formatResultLine(sent: SendTestResult, test: TestMessage): string {
  const { outcome } = sent;
  const reason = toOneLine(getReason(sent));
  const code = outcome.kind === "delivered" ? "" : ` [${getFailureCode(outcome)}]`;
  return `${formatRuleTitle(test.rule)} ${resultLabels[getResult(sent)]}${reason === "" ? "" : `: ${reason}`}${code}`;
}

function formatWarning({ severity, code, message, commands }: DoctorFinding): string {
  const prefix = severity === "notChecked" ? "not checked" : "warning: the installed Signalman would not be able to deliver this";
  return [`${prefix} [${code}]. ${toOneLine(message)}`, ...commands].join("\n    ");
}
