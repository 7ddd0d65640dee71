import { findingProblems } from "../../core/active-rules/notification-report.ts";
import { rulesOf } from "../../core/active-rules/notifications.ts";
import { type RawObject, listOf, nameOf as rawNameOf, numberOf, objectOf } from "../../core/fleet/raw-value.ts";
import { nameOf } from "../../core/notification/resolving/context-conflicts.ts";
import type { NotificationIdentity } from "../../core/notification/rule.ts";
import { formatProblem } from "../../core/notification/schema/problem.ts";
import { describeFallback } from "../../core/notification/resolving/spec-in-effect.ts";
import { findingUnmatched } from "../../core/active-rules/preflight/unmatched.ts";
import { type KnownNotification, keyOf } from "../../core/state/notification-set.ts";
import { managerOf } from "../../kubernetes/install/read-install.ts";
import { withoutSecrets } from "../../secrets/without-secrets.ts";
import { type Finding, notChecked } from "./finding.ts";
import type { Remedies, Remedy } from "./remedies.ts";
import type { Survey } from "./survey.ts";

interface Sources {
  readonly survey: Survey;
  readonly remedies: Remedies;
  /** As they were read, with their statuses. */
  readonly objects: readonly RawObject[];
  /** True if Signalman may be running, so that a status is not only its last word. */
  readonly mayRun: boolean;
  /** True if all was read that a Notification's problems depend on. */
  readonly isComplete: boolean;
  /** What other checks have found. A condition that says the same is left out. */
  readonly found: readonly Finding[];
}

interface Said {
  readonly severity: Finding["severity"];
  readonly code: string;
  readonly message: string;
  readonly verb: "edit" | "describe";
}

/** The problems of each shown Notification. Signalman's own conditions come first. Without them, the core is asked here. */
export function notificationFindings({ survey, remedies, objects, mayRun, isComplete, found }: Sources): readonly Finding[] {
  const { state, isShown } = survey;
  const byKey = new Map(objects.map((it) => [keyOf(identityOf(it)), it]));
  const explained = new Set(found.flatMap(({ code, explains = [] }) => explains.map((key) => `${code} ${key}`)));
  // This notes the conflicts between the rules.
  for (const gitRepo of state.inventory.gitRepos()) rulesOf(state, gitRepo);
  const findProblems = findingProblems(state);
  const unmatchedOf = findingUnmatched(state);
  const judgedHere = (known: KnownNotification): readonly Said[] => {
    const { problems, warnings } = findProblems({
      known,
      unmatched: known.notification === null ? [] : unmatchedOf(known.notification),
    });
    const said = (severity: Said["severity"], all: typeof problems, opening = "") =>
      all
        .slice(0, 1)
        .map(({ code }): Said => ({ severity, code, message: opening + all.map(formatProblem).join("\n"), verb: "edit" }));
    const fallback = known.problems.length > 0 ? `${describeFallback(known.lastValid?.generation)} ` : "";
    return [...said("error", problems, fallback), ...said("warning", warnings)];
  };
  return [...state.notifications.known].flatMap(([key, known]): readonly Finding[] => {
    const { identity } = known;
    if (identity.kind === "Notification" && !isShown(identity.namespace)) return [];
    const object = objectOf(byKey.get(key));
    const status = objectOf(object["status"]);
    const isCurrent = mayRun && numberOf(status["observedGeneration"]) === known.generation && "conditions" in status;
    if (!isCurrent && !isComplete)
      return [notChecked(`${nameOf(identity)}, which has no current status`, "read all the objects that it depends on")];
    const said = isCurrent ? saidIn(status) : judgedHere(known);
    return (
      said
        // A message that is tried again and again is the one that is stuck.
        .filter((it) => !explained.has(`${it.code === "Retrying" ? "HeldBack" : it.code} ${key}`))
        .map(({ verb, message, ...it }) => {
          const remedy = remedyFor(verb, object, remedies);
          return { ...it, ...remedy, message: `${nameOf(identity)}: ${firstLines(withoutSecrets(message))}${remedy.message}` };
        })
    );
  });
}

/** Helm and Fleet would undo an edit of their object, or fail on it at the next upgrade. */
function remedyFor(verb: Said["verb"], object: RawObject, remedies: Remedies): Remedy {
  const { kind, namespace, name } = identityOf(object);
  const manager = managerOf(object);
  if (verb === "describe" || (manager.release === "" && !manager.isFromGit))
    return {
      message: "",
      commands: [remedies.kubectl(verb, kind.toLowerCase(), name, { "--namespace": namespace || undefined })],
    };
  if (manager.isFromGit)
    return { message: " It is deployed by Fleet, so change its manifest or its Helm values in git.", commands: [] };
  const command = remedies.helm("get", "values", manager.release, { "--namespace": manager.namespace || undefined });
  return { message: " It is managed by Helm, so change the release values. To view them, run:", commands: [command] };
}

/** The keys of the Notifications whose conditions say that a git host denies access. An outage has another reason. */
export function findDenied(objects: readonly RawObject[]): ReadonlySet<string> {
  const isDenied = ({ code }: Said) => ["NotInstalled", "NotFound", "Refused"].includes(code);
  return new Set(objects.filter((it) => saidIn(objectOf(it["status"])).some(isDenied)).map((it) => keyOf(identityOf(it))));
}

function identityOf({ kind, metadata }: RawObject): NotificationIdentity {
  const { namespace, name } = objectOf(metadata);
  return { kind: kind === "Notification" ? kind : "ClusterNotification", namespace: rawNameOf(namespace), name: rawNameOf(name) };
}

function saidIn({ conditions }: RawObject): readonly Said[] {
  return listOf(conditions)
    .map(objectOf)
    .flatMap(({ type, status, reason, message }): Said | [] => {
      const said = { code: rawNameOf(reason), message: typeof message === "string" ? message : "" };
      if (type === "Ready" && reason !== "Valid")
        return { ...said, severity: status === "True" ? "warning" : "error", verb: "edit" };
      // "Invalid" only points to the other condition.
      if (type !== "Delivering" || status === "True" || reason === "Invalid") return [];
      return { ...said, severity: reason === "BadReference" ? "warning" : "error", verb: "describe" };
    });
}

const linesShownMax = 2;

/** A condition has one line for each problem. */
function firstLines(message: string): string {
  const lines = message.split("\n");
  const more = lines.length - linesShownMax;
  return [...lines.slice(0, linesShownMax), ...(more > 0 ? [`(${more} more not shown.)`] : [])].join(" ");
}
