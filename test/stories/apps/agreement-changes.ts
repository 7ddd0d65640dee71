import { type LoggedEvent, type Outputs, type Place, type Reported, type TrueApp, isSamePlace } from "./agreement-data.ts";
import { hasWord } from "./agreement-words.ts";

// Checks which changes are cited. An output may give a pull request an outcome only where it changed something, or must state
// that the outcome is uncertain. If a failing Job blocks a pull request, the output must name the change that caused the failure.

const caveat = /in one rollout/;

export function miscited(outputs: Outputs): readonly string[] {
  const named =
    ({ gitRepo, target }: Place) =>
    (text: string) =>
      `change: ${[gitRepo, target].filter(Boolean).join(" in ")}: ${text}`;
  return [
    ...outputs.events.flatMap((it) => [...foreignChanges(it, outputs)].map(named(placeOf(it)))),
    ...outputs.truths.flatMap((it) => [...missingChange(it, outputs)].map(named(it))),
    ...outputs.reported.flatMap((it) => [...foreignOutcome(it, outputs), ...untoldHold(it, outputs)].map(named(it))),
  ];
}

function placeOf({ data: { gitRepo, target } }: LoggedEvent): Place {
  return { namespace: gitRepo.namespace, gitRepo: gitRepo.name, target: target.name };
}

function headlineOf({ comment }: Reported): string {
  return /^### (.*)/m.exec(comment)?.[1] ?? "";
}

function* foreignChanges(event: LoggedEvent, { reported }: Outputs): Iterable<string> {
  const { apps, pullRequests, summary } = event.data;
  const cited = reported.filter(
    (it) => isSamePlace(it, placeOf(event)) && pullRequests.some(({ number }) => number === it.number),
  );
  for (const { number, bundles, unreadable, heldBack, comment } of cited) {
    // Fleet 0.16 does not report which of two changed fleet.yaml files it cannot read.
    const isSuspect = unreadable.length > 0 || caveat.test(comment);
    const isOwn = apps.some(({ bundle }) => (bundle === "" ? isSuspect : bundles.includes(bundle) && !heldBack.includes(bundle)));
    if (!isOwn && !caveat.test(summary)) yield `the event cites #${number}: "${summary}"`;
  }
}

/** A success that came after an app's last change cites that change. Without the git host, it can cite none. */
function* missingChange(truth: TrueApp, { events }: Outputs): Iterable<string> {
  const last = events.findLast(
    (it) => isSamePlace(placeOf(it), truth) && it.data.apps.some(({ bundle }) => bundle === truth.bundle),
  );
  if (last?.type !== "AppDeployed" || truth.lastChange?.isHeld !== false || Date.parse(last.timestamp) < truth.changedMs + 15_000)
    return;
  const cited = last.data.pullRequests.map((it) => it.number);
  if (cited.length > 0 && !cited.includes(truth.lastChange.number))
    yield `the event lacks #${truth.lastChange.number}: "${last.data.summary}"`;
}

function* foreignOutcome(report: Reported, { reported }: Outputs): Iterable<string> {
  const { number, bundles, target, status: { description = "" } = {} } = report;
  if (bundles.length > 0) return;
  if (/deployed to|removed from|failed on/i.test(description) && !caveat.test(description))
    yield `the commit status of #${number} says "${description}"`;
  const isIdleInStage = reported.every((it) => it.number !== number || it.target !== target || it.bundles.length === 0);
  const headline = headlineOf(report);
  if (isIdleInStage && headline.startsWith("✅") && (target === "" || hasWord(headline, target)))
    yield `the comment of #${number} says "${headline}"`;
}

function* untoldHold(report: Reported, { reported }: Outputs): Iterable<string> {
  const { number, heldBack, unreadable, status, comment } = report;
  if (heldBack.length === 0 || unreadable.length > 0 || /reverted|in one rollout/.test(headlineOf(report))) return;
  const blockers = reported.filter((it) => isSamePlace(it, report) && it.unreadable.length > 0).map((it) => `#${it.number}`);
  const isTold = (text: string) =>
    /blocked/i.test(text) && blockers.some((it) => hasWord(text, it)) && /did not find expected/.test(text);
  if (!isTold(comment)) yield `the comment of #${number}, which is held up, says "${headlineOf(report)}"`;
  const hasStatuses = reported.some((it) => it.status !== undefined);
  if (hasStatuses && !isTold(status?.description ?? ""))
    yield `the commit status of #${number}, which is held up, says "${status?.description}"`;
}
