import type { Checker, Violation } from "./violation.ts";

/** The timestamp in a comment's row. A new timestamp alone does not count as a change. */
const minute = /\d{4}-\d\d-\d\d \d\d:\d\d/g;

/**
 * Checks that no commit status, check run, deployment or comment is written twice in a row with the same content. There may be
 * only one comment per pull request and shard, one check run per commit and round, and one deployment per rollout.
 */
export const noDuplicates: Checker = (world) => {
  const violations: Violation[] = [];
  const shown = new Map<string, string>();
  for (const { ms, repository, sha, context, state, description, place, page } of world.ledger.of("status")) {
    const key = `${repository} ${sha} ${context} ${place}`;
    const text = `${state} "${description}"`;
    if (shown.get(key) === text + page)
      violations.push({ promise: "no duplicates", ms, text: `${context} of ${sha}: ${text} again` });
    shown.set(key, text + page);
  }
  for (const { ms, repository, number, id, body } of world.ledger.of("comment")) {
    const text = body.replaceAll(minute, "");
    const isAgain = shown.get(`comment ${id}`) === text;
    if (isAgain)
      violations.push({ promise: "no duplicates", ms, text: `the comment on ${repository}#${number} was written again` });
    shown.set(`comment ${id}`, text);
  }
  for (const { repository, number, bodies } of world.gitHub.comments()) {
    // An announcement's hidden line has its serial number, and each number may appear only once.
    const kinds = Map.groupBy(bodies, (it) => /%2Ffailure -->\n.*announcements=(\d+)/.exec(it)?.[1]);
    if ([...kinds.values()].every((it) => it.length <= world.shards.length)) continue;
    violations.push({
      promise: "no duplicates",
      ms: world.nowMs,
      text: `${repository}#${number} has ${bodies.length} comments of ours`,
    });
  }
  const made = Map.groupBy(world.gitHub.made(), (it) => [it.repository, it.sha, it.context, it.made].join(" "));
  for (const [what, { length }] of made) {
    if (length > 1) violations.push({ promise: "no duplicates", ms: world.nowMs, text: `there are ${length} of ${what}` });
  }
  return violations;
};
