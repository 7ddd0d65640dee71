import type { StreamState } from "../../core/delivery/stream/stream.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import { nameOf } from "../../core/notification/resolving/context-conflicts.ts";
import { keyOf } from "../../core/state/notification-set.ts";
import { withoutSecrets } from "../../secrets/without-secrets.ts";
import { duration } from "../explain/duration.ts";
import { type Finding, counted } from "./finding.ts";
import type { Remedies } from "./remedies.ts";
import type { Survey } from "./survey.ts";

/** The overdue reports that `run` has stored, in one finding for each destination and cause. */
export function stuckFindings({ state, isShown, now }: Survey, remedies: Remedies): readonly Finding[] {
  const stuck = [...state.delivery.streams.values()].flatMap((stream) =>
    stream.stuck !== undefined && isShown(stream.identity.gitRepoNamespace) ? { ...stream.stuck, identity: stream.identity } : [],
  );
  const oldestFirst = stuck.sort((one, other) => one.sinceMs - other.sinceMs);
  const groups = Map.groupBy(
    oldestFirst,
    ({ identity, cause }) => `${keyOf(identity.notification)} ${identity.destination} ${cause}`,
  );
  return [...groups.values()].flatMap((own): Finding | [] => {
    if (own[0] === undefined) return [];
    const { identity, reason, sinceMs } = own[0];
    const subjects = listNames([...new Set(own.map((it) => subjectOf(it.identity)))], 0);
    const message =
      `Stuck for ${duration(now - sinceMs)}: ${counted(own.length, "report")} of ${nameOf(identity.notification)} ` +
      `to "${identity.destination}", about ${subjects}. The cause: ${withoutSecrets(reason).replace(/\.$/, "")}.`;
    const commands = [remedies.kubectl(`get deliveries --namespace ${identity.gitRepoNamespace}`)];
    return { severity: "error", code: "HeldBack", message, commands, explains: [keyOf(identity.notification)] };
  });
}

function subjectOf({ gitRepoNamespace, gitRepoName }: StreamState["identity"]): string {
  return gitRepoName === "" ? `the clusters of ${gitRepoNamespace}` : `${gitRepoNamespace}/${gitRepoName}`;
}
