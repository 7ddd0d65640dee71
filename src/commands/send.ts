import { isAppEvent } from "../core/event-schema/event-types.ts";
import { oneLine } from "../core/text/one-line.ts";
import { systemClock } from "../clock/system-clock.ts";
import type { Settings } from "../settings/settings.ts";
import { isLiveEvent } from "./render/live-events.ts";
import { codeOf } from "./render/render-trial.ts";
import { shownRequest } from "./render/shown-request.ts";
import { type Trial, isFilteredOut, silenceOf, titleOf } from "./render/trial.ts";
import { withTrials } from "./render/with-trials.ts";
import { trialInstance } from "../settings/trial-instance.ts";
import { apart } from "./send/apart.ts";
import { type SentTrial, sendTrial } from "./send/send-trial.ts";
import { isOnHost, isWebhook } from "../core/destination/kinds.ts";
import { hostTitleOf } from "../core/destination/account.ts";
import { printable } from "../core/fields/found.ts";
import type { Finding } from "./doctor/finding.ts";
import { findingUnusableSecrets } from "./send/unusable-secrets.ts";

/**
 * `send FILE… --event E`: sends each request that `render` shows, once, and prints the result. This tests a receiver, its Secrets
 * and the network path.
 * Exit codes: 0 success; 1 a Notification is invalid or a message was not delivered; 2 wrong usage or an unreadable file.
 */
export const send = withTrials("send", async (call) => {
  const { trials, settings, signal, stdout, say, misuse } = call;
  const refused = sampleOnHost(trials, settings);
  if (refused !== "") return misuse(refused);
  // A Secret in a file is often encrypted, or only a placeholder.
  for (const name of new Set(call.secretsInFiles))
    say(`the Secret ${printable(name)} in the files is not used: Secrets are read from the cluster. Apply it there first.`);
  const options = { ...call, instance: { ...call.instance, name: trialInstance } };
  const doubtsOf = findingUnusableSecrets(call);
  let exitCode = 0;
  for (const it of trials) {
    signal.throwIfAborted();
    const trial = apart(it, systemClock.now());
    const sent = await sendTrial(trial, options);
    const doubts = verdictOf(sent) === "delivered" ? await doubtsOf(trial.rule) : [];
    stdout.write(settings.renderOutput === "json" ? asJson(sent, trial, doubts) : asText(sent, trial));
    say(resultLine(sent, trial));
    for (const doubt of doubts) say(doubtText(doubt));
    if (sent.outcome.kind !== "delivered") exitCode = 1;
  }
  if (trials.some(isFilteredOut) && trials.every((it) => silenceOf(it) !== "")) say(allFilteredText(settings));
  return exitCode;
});

function allFilteredText({ event, gitRepo }: Settings): string {
  const ofSample = isAppEvent(event) ? "--app, --app-namespace, --app-label and --stage" : "--stage";
  const remedy =
    gitRepo === null
      ? `Change the sample with ${ofSample}, or use --gitrepo.`
      : "Check the filter, or try another app or GitRepo.";
  return `nothing was sent, because "when" filters out every message. The receiver was not tested. ${remedy}`;
}

/** The error if a sample would go to GitHub, otherwise "". Nothing is sent then: a partial send would need manual cleanup. */
function sampleOnHost(trials: readonly Trial[], { gitRepo, event }: Settings): string {
  if (gitRepo !== null) return "";
  const sending = trials.filter((it) => silenceOf(it) === "");
  const onHost = namesOf(sending.filter((it) => isOnHost(it.rule.config)));
  if (onHost.length === 0) return "";
  const elsewhere = namesOf(sending.filter((it) => isWebhook(it.rule.config)));
  const remedies = [
    ...(event !== "" && isLiveEvent(event) ? ["send the state of a real GitRepo with --gitrepo NAMESPACE/NAME"] : []),
    ...(elsewhere.length === 0 ? [] : [`send only one webhook with --destination (${elsewhere.join(", ")})`]),
    'preview all requests with "signalman render"',
  ];
  const names = onHost.map((it) => JSON.stringify(it)).join(", ");
  return `nothing was sent: the sample commit does not exist on ${hostTitleOf(sending.find((it) => isOnHost(it.rule.config))?.rule.account ?? null)}, so ${names} cannot report on it. You can ${remedies.join(", or ")}.`;
}

function namesOf(trials: readonly Trial[]): readonly string[] {
  return [...new Set(trials.map((it) => it.rule.destination))];
}

/** The results of a trial: the value in `--output json`, and the text for users. */
const verdicts = {
  delivered: "was delivered",
  refused: "was not delivered",
  unknown: "may not have been delivered",
  silent: "sends nothing",
} as const;

function verdictOf({ outcome, silence }: SentTrial): keyof typeof verdicts {
  if (silence !== "") return "silent";
  return outcome.kind === "delivered" || outcome.kind === "unknown" ? outcome.kind : "refused";
}

/** Why the message was not delivered, or a remark on its delivery; "" if there is neither. */
function reasonOf({ outcome, silence }: SentTrial): string {
  if (outcome.kind === "retry") return `${outcome.reason}; send does not retry, but the installed Signalman would`;
  if (outcome.kind !== "delivered") return outcome.reason;
  return silence === "" ? (outcome.remark ?? "") : silence;
}

/** The requests as blocks of an `.http` file, with each response status as a comment. */
function asText(sent: SentTrial, trial: Trial): string {
  const blocks = sent.requests.map(({ request, status }, index) => {
    // The outcome is that of the last request. It is "unknown" if that one may have arrived.
    const isUnsent = index === sent.requests.length - 1 && verdictOf(sent) === "refused";
    const result = status === null ? (isUnsent ? "not sent" : "no response") : `response: ${status}`;
    return `${shownRequest(request, trial)}# ${result}\n\n`;
  });
  return blocks.join("");
}

/** One line per destination, even if it sends nothing. */
function asJson(
  sent: SentTrial,
  { rule: { notification, destination, target }, message: { event } }: Trial,
  doubts: readonly Finding[],
): string {
  const { requests, outcome } = sent;
  const code = outcome.kind === "delivered" ? "" : codeOf(outcome);
  const json = { notification, destination, target, event, outcome: verdictOf(sent), code, reason: reasonOf(sent), requests };
  return `${JSON.stringify({ ...json, ...(doubts.length > 0 && { warnings: doubts.map(doubtText) }) })}\n`;
}

/** The result of a trial as one line for standard error. */
function resultLine(sent: SentTrial, trial: Trial): string {
  const { outcome } = sent;
  const reason = oneLine(reasonOf(sent));
  const code = outcome.kind === "delivered" ? "" : ` [${codeOf(outcome)}]`;
  return `${titleOf(trial)} ${verdicts[verdictOf(sent)]}${reason === "" ? "" : `: ${reason}`}${code}`;
}

function doubtText({ severity, code, message, commands }: Finding): string {
  const lead = severity === "notChecked" ? "not checked" : "warning: the installed Signalman would not be able to deliver this";
  return [`${lead} [${code}]. ${oneLine(message)}`, ...commands].join("\n    ");
}
