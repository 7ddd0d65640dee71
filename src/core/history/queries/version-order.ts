import type { RolloutHistory, Version } from "../rollout-history.ts";
import { getArtifactName } from "../display-texts.ts";

/** True if both are versions of the same image or chart, or both are pins. Registries are ignored. */
export function isSameArtifact(one: Version, other: Version): boolean {
  return one.kind === other.kind && getArtifactName(one) === getArtifactName(other);
}

/**
 * Whether `version` is newer than `other`, a version of the same artifact; undefined if nothing shows that. Version numbers
 * decide. Other tags, such as hashes, are newer if the histories saw them arrive after the other.
 */
export function isNewerVersion(version: Version, other: string, histories: readonly RolloutHistory[]): boolean | undefined {
  const byNumbers = compareNumbers(version.version, other);
  if (byNumbers !== 0) return byNumbers > 0;
  const ownMs = findFirstSeenMs(version, histories);
  const otherMs = findFirstSeenMs({ ...version, version: other }, histories);
  // The result is never false: a version that reached the other stage later may still be older than all in the histories.
  return ownMs !== Infinity && ownMs > otherMs ? true : undefined;
}

/** `1.2.0`, `v1.2.0-alpine` or `main-41`, and not the hash `41ab0c3`. */
const numberedVersion = /^(?:v|([a-z]+[-_]))?(\d+(?:\.\d+)*)(?:$|[-+_@])/i;

/** 0 if the numbers are equal, or the two use different numbering schemes. */
function compareNumbers(one: string, other: string): number {
  const [first, second] = [numberedVersion.exec(one), numberedVersion.exec(other)];
  if (first === null || second === null || first[1] !== second[1]) return 0;
  const [own = [], others = []] = [first, second].map((it) => it[2]?.split(".").map(Number));
  // A single number that is compared with a dotted one is a build, a date or a hash.
  if ((own.length === 1) !== (others.length === 1)) return 0;
  return own.map((it, index) => it - (others[index] ?? it)).find((it) => it !== 0) ?? 0;
}

/** When the version's first rollout began. -Infinity if it ran before a history began, and Infinity if no rollout has it. */
function findFirstSeenMs(version: Version, histories: readonly RolloutHistory[]): number {
  const matching = histories
    .flatMap((it) => it.rollouts)
    .filter(({ versions = [] }) => versions.some((it) => isSameArtifact(it, version) && it.version === version.version));
  return Math.min(...matching.map((it) => (it.wasFound === true ? -Infinity : it.startedMs)));
}
