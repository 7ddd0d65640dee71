import type { Use } from "../../core/active-rules/preflight/uses.ts";
import type { StreamState } from "../../core/delivery/stream/stream.ts";
import { isHostKind, isOnHost } from "../../core/destination/kinds.ts";
import { traitsOf } from "../../core/destination/traits.ts";
import { repositoryKeyOf } from "../../core/git/parse-repository.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import { nameOf } from "../../core/notification/resolving/context-conflicts.ts";
import { keyOf } from "../../core/state/notification-set.ts";
import { withoutSecrets } from "../../secrets/without-secrets.ts";
import { duration } from "../explain/duration.ts";
import { type Finding, counted } from "./finding.ts";
import { muteRemedy } from "./mute-remedy.ts";
import type { Remedies } from "./remedies.ts";
import type { Survey } from "./survey.ts";

interface Sources {
  readonly survey: Survey;
  readonly remedies: Remedies;
  /** See `findDenied`. */
  readonly denied: ReadonlySet<string>;
}

/**
 * The overdue reports that `run` has stored, in one finding for each destination and cause. A repository that has denied every
 * report may be somebody else's, so it has one finding of its own, which says how to exclude it.
 */
export function stuckFindings(uses: readonly Use[], sources: Sources): readonly Finding[] {
  const { state, isShown, now } = sources.survey;
  const streams = [...state.delivery.streams.values()];
  // A comment proves nothing, because it also counts as sent if there is no pull request to write to.
  const written = streams.filter((it) => traitsOf(it.destinationType).marksCommits && it.lastSentMs > 0);
  const accepting = new Set(written.map((it) => repositoryKeyOf(it.repo)));
  const stuck = streams.flatMap(({ stuck: own, identity, destinationType, repo }) => {
    if (own === undefined || !isShown(identity.gitRepoNamespace)) return [];
    const key = repositoryKeyOf(repo);
    const mayBeForeign = isHostKind(destinationType) && !accepting.has(key) && sources.denied.has(keyOf(identity.notification));
    return { ...own, identity, foreignRepo: mayBeForeign ? key : "" };
  });
  const groups = Map.groupBy(
    stuck.sort((one, other) => one.sinceMs - other.sinceMs),
    ({ identity, cause, foreignRepo }) => `${keyOf(identity.notification)} ${foreignRepo || `${identity.destination} ${cause}`}`,
  );
  const usesByRepo = Map.groupBy(uses, (it) =>
    isOnHost(it.rule.config) && it.gitRepo !== null ? repositoryKeyOf(it.gitRepo.repo) : null,
  );
  return [...groups.values()].flatMap((own): Finding | [] => {
    if (own[0] === undefined) return [];
    const { identity, reason, sinceMs, foreignRepo } = own[0];
    const subjects = listNames([...new Set(own.map((it) => subjectOf(it.identity)))], 0);
    const destinations = listNames([...new Set(own.map((it) => `"${it.identity.destination}"`))], 0);
    const message =
      `Stuck for ${duration(now - sinceMs)}: ${counted(own.length, "message")} from ${nameOf(identity.notification)} ` +
      `to ${destinations}, about ${subjects}. Cause: ${withoutSecrets(reason).replace(/\.$/, "")}.`;
    const commands = [sources.remedies.kubectl("get", "deliveries", { "--namespace": identity.gitRepoNamespace })];
    const finding = { severity: "error", code: "HeldBack", message, commands, explains: [keyOf(identity.notification)] } as const;
    const toMute = usesByRepo.get(foreignRepo)?.filter((it) => keyOf(it.rule.notification) === keyOf(identity.notification));
    if (toMute === undefined || toMute.length === 0) return finding;
    const mute = muteRemedy(toMute, sources);
    const remedy = `If you do not own this repository, suspend all its statuses and comments.${mute.message}`;
    return { ...finding, message: `${message} ${remedy}`, commands: mute.commands };
  });
}

function subjectOf({ gitRepoNamespace, gitRepoName }: StreamState["identity"]): string {
  return gitRepoName === "" ? `the clusters in ${gitRepoNamespace}` : `${gitRepoNamespace}/${gitRepoName}`;
}
