import type { Kind } from "./kinds.ts";

/** An open fault. known-faults.slow.test.ts has its shortest story, and docs/reference/known-faults.md lists it. */
interface KnownFault {
  readonly kind: Kind;
  readonly finding: RegExp;
  /**
   * Whether the story meets the fault's conditions. It receives one line for each act, and the groups that matched in the
   * finding.
   */
  readonly appliesTo: (story: string, groups: readonly string[]) => boolean;
}

/** True if some GitRepo has had no cluster at some time. A story's first line has its fleet. */
function hadNoCluster(story: string): boolean {
  const [fleet = ""] = story.split("\n");
  let left = fleet.includes("for each cluster") ? 1 : (fleet.match(/(?<= )c\d/g)?.length ?? Infinity);
  return [...story.matchAll(/ (loses|gets) its label/g)].some(([, verb]) => (left += verb === "gets" ? 1 : -1) === 0);
}

/** The parts of a story in which a Job fails for the chart: from the first Job after its server went down, to the next good one. */
function whileBlocked(story: string): readonly string[] {
  return (
    story.match(
      /(?<=server is down;(?:(?!server is back)[^])*)^(?:#\d+ raises|a forced sync)[^]*?(?:server is back[^]*?^(?:#\d|a forced)|$(?![^]))/gm,
    ) ?? []
  );
}

export const knownStoryFaults = {
  "two-fleet-yamls-in-one-poll": {
    kind: "apps",
    finding:
      /^(?:#\d+ changed another app|change: .* cites #\d+): .* rules and ([\w-]+) are blocked.* could not apply this commit/,
    appliesTo: (story, [app]) =>
      story.includes(`remove ${app};`) &&
      new RegExp(`is a: \\[;.* (?:0|5000) ms\\n(?:.* 0 ms\\n)?#\\d+ \\w+ ${app};`).test(story),
  },
  "held-up-by-another-broken-change": {
    kind: "apps",
    finding: /^cause: [\w-]+-apps-([\w-]+) .* "Blocked by #(\d+), which failed in the same rollout", but the app is refused$/,
    appliesTo: (story, [app, number]) => new RegExp(`#${number} wrongTag ${app};(?:(?!\\nrest)[^])* refuse ${app};`).test(story),
  },
  "blamed-after-a-hand-edit": {
    kind: "apps",
    finding: /^blame: [\w-]+-apps-([\w-]+): the event lacks #(\d+), whose comment says that it failed$/,
    appliesTo: (story, [app, number]) =>
      story.startsWith("a GitRepo for each app") &&
      new RegExp(`^#${number} \\w+ ${app};[^]*^#\\d+ .* 5000 ms\\nedit ${app} on `, "m").test(story),
  },
  "unconfirmed-beside-an-equal-line": {
    kind: "bundles",
    finding: /^(#\d+) "⚠️ Not confirmed": (?:false red: it runs|status does not say that it runs)/,
    appliesTo: (story, [number]) =>
      new RegExp(`^${number} .* (\\S+) (\\w+)\\.enabled=[^]*^(?=.* \\1 \\2\\.limit=).* \\1 \\w+\\.enabled=`, "m").test(story),
  },
  "changed-since-by-an-equal-line": {
    kind: "bundles",
    finding: /^(#\d+) "(?:✅ Deployed; later changed|↩️ Reverted) by (#\d+)": that one changed none of its keys/,
    appliesTo: (story, [first, second]) =>
      new RegExp(`^${first} .* (\\S+) \\w+\\.limit=[,;][^]*^${second} .* \\1 \\w+\\.limit=\\d`, "m").test(story),
  },
  "failed-until-all-its-stages-run": {
    kind: "promotions",
    finding: /, only in one GitRepo without a neighbour: (#\d+) is blamed (?:in its comment|with a mention in a comment)$/,
    appliesTo: (story, [number]) =>
      story.startsWith("a GitRepo for each cluster") &&
      new RegExp(`^${number} (\\S+) .*\\.l",[^]*^#\\d+ \\1 .*\\.l"`, "m").test(story),
  },
  "paged-for-a-cluster-that-left": {
    kind: "mishaps",
    finding: /^an alert without trouble: \/(\w+)$/,
    appliesTo: (story, [app]) =>
      story.startsWith("a GitRepo for each app") && new RegExp(`of ${app} is deleted[^]*loses its label`).test(story),
  },
  "unchanged-for-a-bundle-that-returns": {
    kind: "mishaps",
    finding: /^a change hears of another GitRepo: (#\d+) of (\w+) has "success: No changes" and ""$/,
    appliesTo: (story, [number, app]) => new RegExp(`Bundle of (?!${app})\\w+ is deleted[^]*${number} raises`).test(story),
  },
  "loss-forgotten-in-a-crash": {
    kind: "mishaps",
    finding: /^a loss is unheard: \w+ on (\w+)$/,
    appliesTo: (story, [cluster]) => story.includes(`${cluster} loses its label; 5000 ms; restart`),
  },
  "unconfirmed-without-any-cluster": {
    kind: "mishaps",
    finding: /^a change that runs is not green: .* "failure: Not confirmed: /,
    appliesTo: hadNoCluster,
  },
  "uninstalled-for-a-cluster-that-left": {
    kind: "mishaps",
    finding:
      /^an author is blamed in the chat: .*"🗑️ (\w+) is uninstalled(?: from (?:[c\d, and]+|the clusters of [\w-]+))?(?:; the failure is resolved)? · Raise /,
    appliesTo: (story, [app]) =>
      (story.startsWith("a GitRepo for each app") ? [story] : whileBlocked(story)).some((it) => it.includes("loses its label")) &&
      story.includes(`the Bundle of ${app} is deleted`),
  },
  "resolved-early-on-a-silent-cluster": {
    kind: "edits",
    finding: /^(?:early resolve|repeated page): .*; its cluster was silent$/,
    appliesTo: (story) => /^disconnect [^]*^(?:edit pager: targets|label c\d env=)/m.test(story),
  },
  "escalated-by-an-edit": {
    kind: "edits",
    finding: /^repeated page: the app (\w+), .* \(escalation\)/,
    appliesTo: (story, [app]) =>
      new RegExp(`^fail .*${app}.* on c\\d, c\\d[^]*^(?:edit pager: targets|label c\\d env=)`, "m").test(story),
  },
  "paged-for-silences-that-are-over": {
    kind: "edits",
    finding: /^repeated page: the cluster (\w+), .* at (\S+), \2/,
    appliesTo: (story, [cluster]) =>
      /wrong key|answers 503|mistyped/.test(story) &&
      new RegExp(`^reconnect .*${cluster}[^]*^disconnect .*${cluster}`, "m").test(story),
  },
  "unresolved-behind-a-wrong-url": {
    kind: "edits",
    finding: /^open alert: /,
    appliesTo: (story) => /^fail .* on c\d, c\d[^]*mistyped[^]*^label c\d env=/m.test(story),
  },
  "cluster-paged-by-override-and-default": {
    kind: "edits",
    finding: /^repeated page: the cluster (\w+), /,
    appliesTo: (story, [cluster]) => new RegExp(`^disconnect .*${cluster}[^]*^create pager-[^]*^delete pager-`, "m").test(story),
  },
  "paged-again-outside-its-target": {
    kind: "edits",
    finding: /^repeated page: the app (\w+), [^(;]*$/,
    appliesTo: (story, [app]) =>
      /targets \[.* to \w+\//.test(story) && new RegExp(`^create pager-[^]*^fail .*${app}[^]*^label c\\d env=`, "m").test(story),
  },
  "paged-again-after-a-new-target-and-a-restart": {
    kind: "edits",
    finding: /^repeated page: the app (\w+), [^(;]*$/,
    appliesTo: (story, [app]) =>
      new RegExp(`^fail .*${app}[^]*^edit pager: targets .*; [0-2](?:\\.\\d+)? min\\n.*(?:restart|is stopped)`, "m").test(story),
  },
  "paged-for-an-outage-that-is-over": {
    kind: "edits",
    finding: /^stray page: /,
    appliesTo: (story) => /wrong key[^]*^fail [^]*^label c\d env=[^]*^create pager-/m.test(story),
  },
} satisfies Record<string, KnownFault>;

/** The name of the known fault that a finding shows; null if it is a new one. */
export function knownStoryFaultOf(text: string, { kind, story }: { kind: Kind; story: readonly string[] }): string | null {
  const isShown = (fault: KnownFault) => {
    const groups = fault.kind === kind ? fault.finding.exec(text)?.slice(1) : undefined;
    return groups !== undefined && fault.appliesTo(story.join("\n"), groups);
  };
  return Object.entries<KnownFault>(knownStoryFaults).find(([, it]) => isShown(it))?.[0] ?? null;
}
