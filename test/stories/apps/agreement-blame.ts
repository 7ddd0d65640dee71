import { type LoggedEvent, type Outputs, type TrueApp, isSamePlace } from "./agreement-data.ts";

// Who is at fault? The event and the chat cite and mention exactly those whom the comments blame.

export function findMisblamed(outputs: Outputs): readonly string[] {
  const failing = outputs.truths.filter((it) => Object.keys(it.troubles).length > 0 && !it.jobFails);
  const ofApps = failing.flatMap((truth) =>
    [...checkCited(truth, outputs), ...checkBlamed(truth, outputs)].map((it) => `blame: ${truth.bundle}: ${it}`),
  );
  const isCited = (number: number) => outputs.events.some((it) => it.type === "AppFailed" && cites(it, number));
  const strays = outputs.mentions.filter((it) => it.isMentioned && !isCited(it.number));
  return [...ofApps, ...strays.map((it) => `blame: #${it.number}: the chat mentions an author whom no failure cites`)];
}

function cites({ data }: LoggedEvent, number: number): boolean {
  return data.pullRequests.some((it) => it.number === number);
}

function findFailures(truth: TrueApp, { events }: Outputs): readonly LoggedEvent[] {
  return events.filter(({ type, data: { gitRepo, target, apps } }) => {
    const place = { namespace: gitRepo.namespace, gitRepo: gitRepo.name, target: target.name };
    return type === "AppFailed" && isSamePlace(place, truth) && apps.some((it) => it.bundle === truth.bundle);
  });
}

/** A change that the app's last failure cites is not told in its comment that the failure is older, or that all is well. */
function* checkCited(truth: TrueApp, outputs: Outputs): Iterable<string> {
  const last = findFailures(truth, outputs).at(-1);
  const cited = outputs.reported.filter((it) => isSamePlace(it, truth) && last !== undefined && cites(last, it.number));
  for (const { number, comment, bundles } of cited) {
    const isExcused = /^### (?:✅|⚠️.*before this commit)/m.test(comment) && !/❌|Previous error/.test(comment);
    if (isExcused && bundles.includes(truth.bundle)) yield `the event cites #${number}, whose comment does not blame it`;
  }
}

/** A change of only this app and place that its comment calls failed is cited, and its author is mentioned. */
function* checkBlamed(truth: TrueApp, outputs: Outputs): Iterable<string> {
  const { reported, mentions } = outputs;
  const failures = findFailures(truth, outputs);
  if (outputs.hadHostOutage === true && failures.some((it) => it.data.pullRequests.length === 0)) return;
  for (const { number, comment, bundles } of reported.filter((it) => isSamePlace(it, truth))) {
    const isSole =
      bundles.includes(truth.bundle) &&
      reported.every((it) => it.number !== number || it.bundles.every((one) => one === truth.bundle));
    const namesPlace = truth.target === "" || new RegExp(`^### .*\\b${truth.target}\\b`, "m").test(comment);
    if (!isSole || !namesPlace || !/^### ❌ .* failed/m.test(comment) || /could not apply|cannot apply/.test(comment)) continue;
    if (!failures.some((it) => cites(it, number))) yield `the event lacks #${number}, whose comment says that it failed`;
    else if (mentions.some((it) => it.number === number && !it.isMentioned))
      yield `the chat does not mention the author of #${number}`;
  }
}
