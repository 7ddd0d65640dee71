import { type LoggedEvent, type Outputs, type TrueApp, isSamePlace } from "./agreement-data.ts";

// Checks that the event and the chat cite and mention exactly the changes and authors that the comments blame.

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

/** If the app's last failure cites a change, that change's comment must not report a pre-existing failure or a success. */
function* checkCited(truth: TrueApp, outputs: Outputs): Iterable<string> {
  const last = findFailures(truth, outputs).at(-1);
  const cited = outputs.reported.filter((it) => isSamePlace(it, truth) && last !== undefined && cites(last, it.number));
  for (const { number, comment, bundles } of cited) {
    const isExcused = /^### (?:✅|⚠️.*before this commit)/m.test(comment) && !/❌|Previous error/.test(comment);
    if (isExcused && bundles.includes(truth.bundle)) yield `the event cites #${number}, whose comment does not blame it`;
  }
}

/**
 * If a change affects only this app and place, and its comment reports a failure, the change must be cited and its author
 * mentioned.
 */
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
