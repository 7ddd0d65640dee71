import type { Rule } from "../notification/rule.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { RepositoryGroup } from "./repository-group.ts";

/** The verdict on one GitRepo of a group, under one grouping rule. */
export interface EvaluatedMember {
  readonly rule: Rule;
  readonly rollout: Rollout;
  /** The GitRepo's rollout memory for a restart; "" if another stream stores it. */
  readonly memory: string;
}

interface Membership {
  readonly group: RepositoryGroup;
  /** At least one. */
  readonly evaluated: readonly EvaluatedMember[];
}

export interface GroupWithMembers {
  readonly group: RepositoryGroup;
  /** By the GitRepo's uid; at least one. */
  readonly members: ReadonlyMap<string, readonly EvaluatedMember[]>;
}

/**
 * The newest verdict on each grouped GitRepo. A GitRepo is in at most one group, and in none without a grouping rule. Bounded by
 * the GitRepos and their rules.
 */
export class RepositoryGroups {
  /** By the group's uid. */
  readonly #groups = new Map<string, GroupWithMembers & { readonly members: Map<string, readonly EvaluatedMember[]> }>();
  /** The uid of each GitRepo's group, by the GitRepo's uid. */
  readonly #groupUids = new Map<string, string>();

  /** Records a GitRepo's verdicts and returns the uids of the changed groups. A poll that shows nothing new changes none. */
  put(gitRepoUid: string, { group, evaluated }: Membership): readonly string[] {
    const leftGroups = this.#groupUids.get(gitRepoUid) === group.uid ? [] : this.remove(gitRepoUid);
    const entry = this.#groups.get(group.uid) ?? { group, members: new Map<string, readonly EvaluatedMember[]>() };
    const isSame = isSameEvaluation(entry.members.get(gitRepoUid) ?? [], evaluated);
    entry.members.set(gitRepoUid, evaluated);
    this.#groups.set(group.uid, entry);
    this.#groupUids.set(gitRepoUid, group.uid);
    return isSame ? leftGroups : [...leftGroups, group.uid];
  }

  /** null if the GitRepo is in no group. */
  getGroupUid(gitRepoUid: string): string | null {
    return this.#groupUids.get(gitRepoUid) ?? null;
  }

  /** Removes a GitRepo that was deleted or is no longer in a group. Returns the uids of the changed groups. */
  remove(gitRepoUid: string): readonly string[] {
    const uid = this.#groupUids.get(gitRepoUid);
    if (uid === undefined) return [];
    this.#groupUids.delete(gitRepoUid);
    const entry = this.#groups.get(uid);
    entry?.members.delete(gitRepoUid);
    if (entry?.members.size === 0) this.#groups.delete(uid);
    return [uid];
  }

  /** null if no GitRepo is in the group. */
  get(uid: string): GroupWithMembers | null {
    return this.#groups.get(uid) ?? null;
  }
}

/** Compares verdicts without the GitRepo's record, which changes at every poll. */
function isSameEvaluation(one: readonly EvaluatedMember[], other: readonly EvaluatedMember[]): boolean {
  if (one.length !== other.length) return false;
  return one.every(({ rule, memory, rollout: { gitRepo: _before, ...before } }, index) => {
    const { gitRepo: _after, ...after } = other[index]?.rollout ?? { gitRepo: null };
    return rule === other[index]?.rule && memory === other[index].memory && isSameValue(before, after);
  });
}
