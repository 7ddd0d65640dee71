import type { PreflightRuleUse } from "../../core/active-rules/preflight/rule-uses.ts";
import type { StreamState } from "../../core/delivery/stream/stream.ts";
import { isHostKind, isOnHost } from "../../core/destination/kinds.ts";
import { getDestinationTraits } from "../../core/destination/traits.ts";
import { parseRepositoryKey } from "../../core/git/parse-repository.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { formatNotificationName } from "../../core/notification/resolving/context-conflicts.ts";
import { getNotificationKey } from "../../core/state/notification-set.ts";
import { redactSecrets } from "../../secrets/redact-secrets.ts";
import { formatRoughDuration } from "../explain/duration.ts";
import { type DoctorFinding, formatNounCount } from "./finding.ts";
import { buildMuteRemedy } from "./mute-remedy.ts";
import type { RemedyBuilder } from "./remedies.ts";
import type { FleetSurvey } from "./survey.ts";

interface CheckContext {
  readonly survey: FleetSurvey;
  readonly remedies: RemedyBuilder;
  /** See `findDeniedNotifications`. */
  readonly denied: ReadonlySet<string>;
}

/**
 * The overdue reports that `run` has stored, in one finding for each destination and cause. A repository that has denied every
 * report may belong to somebody else, so it gets its own finding, which explains how to exclude it.
 */
export function checkStuckReports(uses: readonly PreflightRuleUse[], context: CheckContext): readonly DoctorFinding[] {
  const { state, isShown, now } = context.survey;
  const streams = [...state.delivery.streams.values()];
  // A comment proves nothing, because it also counts as sent if there is no pull request to write to.
  const delivered = streams.filter((it) => getDestinationTraits(it.destinationType).marksCommits && it.lastSentMs > 0);
  const writableRepos = new Set(delivered.map((it) => parseRepositoryKey(it.repo)));
  const stuck = streams.flatMap(({ stuck: details, identity, destinationType, repo }) => {
    if (details === undefined || !isShown(identity.gitRepoNamespace)) return [];
    const key = parseRepositoryKey(repo);
    const mayBeForeign =
      isHostKind(destinationType) && !writableRepos.has(key) && context.denied.has(getNotificationKey(identity.notification));
    return { ...details, identity, foreignRepo: mayBeForeign ? key : "" };
  });
  const groups = Map.groupBy(
    stuck.sort((one, other) => one.sinceMs - other.sinceMs),
    ({ identity, cause, foreignRepo }) =>
      `${getNotificationKey(identity.notification)} ${foreignRepo || `${identity.destination} ${cause}`}`,
  );
  const usesByRepo = Map.groupBy(uses, (it) =>
    isOnHost(it.rule.config) && it.gitRepo !== null ? parseRepositoryKey(it.gitRepo.repo) : null,
  );
  return [...groups.values()].flatMap((group): DoctorFinding | [] => {
    if (group[0] === undefined) return [];
    const { identity, reason, sinceMs, foreignRepo } = group[0];
    const subjects = formatNameList([...new Set(group.map((it) => describeSubject(it.identity)))], 0);
    const destinations = formatNameList([...new Set(group.map((it) => `"${it.identity.destination}"`))], 0);
    const message =
      `Stuck for ${formatRoughDuration(now - sinceMs)}: ${formatNounCount(group.length, "message")} from ${formatNotificationName(identity.notification)} ` +
      `to ${destinations}, about ${subjects}. Cause: ${redactSecrets(reason).replace(/\.$/, "")}.`;
    const commands = [context.remedies.kubectl("get", "deliveries", { "--namespace": identity.gitRepoNamespace })];
    const finding = {
      severity: "error",
      code: "HeldBack",
      message,
      commands,
      explains: [getNotificationKey(identity.notification)],
    } as const;
    const toMute = usesByRepo
      .get(foreignRepo)
      ?.filter((it) => getNotificationKey(it.rule.notification) === getNotificationKey(identity.notification));
    if (toMute === undefined || toMute.length === 0) return finding;
    const mute = buildMuteRemedy(toMute, context);
    const remedy = `If you do not own this repository, suspend all its statuses and comments.${mute.message}`;
    return { ...finding, message: `${message} ${remedy}`, commands: mute.commands };
  });
}

function describeSubject({ gitRepoNamespace, gitRepoName }: StreamState["identity"]): string {
  return gitRepoName === "" ? `the clusters in ${gitRepoNamespace}` : `${gitRepoNamespace}/${gitRepoName}`;
}
