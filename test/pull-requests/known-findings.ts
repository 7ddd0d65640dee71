import type { Finding } from "./judge.ts";

type Known = Readonly<Record<string, readonly Finding["rule"][]>>;

/**
 * What the judge finds today in the histories that .github/workflows/fresh-seeds.yaml plays every night, by host and seed. Each is
 * an open fault of Signalman or of the judge. A change of draw-story.ts gives the seeds other histories, and outdates the list.
 */
const knownFindings: Known = {
  "github 100019": ["bystander"],
  // The judge is wrong in 100024. A cherry-pick ran whole, then the pin moved to a branch that has a part of its lines from the
  // original. "Deployed" stays in that case, but standing.ts counts a part only where the pick's own commit has arrived.
  "github 100024": ["false green"],
  "github 100028": ["silence"],
  "github 100043": ["bystander"],
  "github 100053": ["silence"],
  "github 100058": ["bystander"],
  "github 100077": ["revert", "silence", "false red"],
  "github 100079": ["revert", "silence", "false red"],
  "github 100099": ["revert"],
  "gitlab 100024": ["false green"],
  "gitlab 100028": ["silence"],
  "gitlab 100043": ["bystander"],
};

/** The kinds of findings that a history has and the list has not, and the other way round. */
export function comparedWithKnown(history: string, findings: readonly Finding[], known = knownFindings) {
  const found = [...new Set(findings.map((it) => it.rule))];
  const listed = known[history] ?? [];
  return { added: found.filter((it) => !listed.includes(it)), mended: listed.filter((it) => !found.includes(it)) };
}
