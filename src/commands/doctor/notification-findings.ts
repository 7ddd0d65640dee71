import { createProblemFinder } from "../../core/active-rules/notification-report.ts";
import { resolveGitRepoRules } from "../../core/active-rules/notifications.ts";
import { type RawObject, toArray, toName, toNumber, toObject } from "../../core/fleet/raw-value.ts";
import { getFamilyName } from "../../core/notification/resolving/chains.ts";
import { formatNotificationName } from "../../core/notification/resolving/context-conflicts.ts";
import type { NotificationIdentity } from "../../core/notification/rule.ts";
import type { Problem } from "../../core/notification/rule.ts";
import { formatProblem } from "../../core/notification/schema/problem.ts";
import { describeFallback } from "../../core/notification/resolving/spec-in-effect.ts";
import { createUnmatchedFinder } from "../../core/active-rules/preflight/unmatched.ts";
import type { CoreState } from "../../core/state/core-state.ts";
import { type TrackedNotification, getNotificationKey } from "../../core/state/notification-set.ts";
import { type Install, getHelmRelease } from "../../kubernetes/install/read-install.ts";
import { redactSecrets } from "../../secrets/redact-secrets.ts";
import { type DoctorFinding, createNotCheckedFinding } from "./finding.ts";
import type { RemedyBuilder, DoctorRemedy } from "./remedies.ts";
import type { FleetSurvey } from "./survey.ts";

interface CheckContext {
  readonly survey: FleetSurvey;
  readonly remedies: RemedyBuilder;
  /** Without it, the grants are not known. */
  readonly install: Install | null;
  /** The raw objects, with their statuses. */
  readonly objects: readonly RawObject[];
  /** True if Signalman may be running, so that a status may be up to date. */
  readonly mayRun: boolean;
  /** True if everything that a Notification's problems depend on was read. */
  readonly isComplete: boolean;
  /** The findings of other checks. A condition that reports the same problem is omitted. */
  readonly found: readonly DoctorFinding[];
}

const withheldCode = "SecretNotInherited";

/** What is wrong with a Notification, before its name and a remedy are added. */
interface Diagnosis {
  readonly severity: DoctorFinding["severity"];
  readonly code: string;
  readonly message: string;
  /** The kubectl command that the remedy suggests. */
  readonly verb: "edit" | "describe";
}

/**
 * The problems of each shown Notification. Uses the conditions in its status if they are current, and otherwise runs the core's
 * checks. The core's errors count in either case, because an earlier version may have written the conditions.
 */
export function checkNotifications({
  survey,
  remedies,
  objects,
  mayRun,
  isComplete,
  install,
  found,
}: CheckContext): readonly DoctorFinding[] {
  const { state, isShown } = survey;
  const byKey = new Map(objects.map((it) => [getNotificationKey(readIdentity(it)), it]));
  const explained = new Set(found.flatMap(({ code, explains = [] }) => explains.map((key) => `${code} ${key}`)));
  detectRuleConflicts(state);
  const diagnoseLocally = createLocalDiagnoser(state);
  return [...state.notifications.byKey].flatMap(([key, known]): readonly DoctorFinding[] => {
    const { identity } = known;
    if (identity.kind === "Notification" && !isShown(identity.namespace)) return [];
    const object = toObject(byKey.get(key));
    const status = toObject(object["status"]);
    const isCurrent = mayRun && toNumber(status["observedGeneration"]) === known.generation && "conditions" in status;
    if (!isCurrent && !isComplete)
      return [
        createNotCheckedFinding(
          `${formatNotificationName(identity)}, which has no current status`,
          "read all the objects that it depends on",
        ),
      ];
    const local = !isCurrent || (isComplete && install !== null) ? diagnoseLocally(known) : [];
    const diagnoses = isCurrent ? addErrors(readDiagnoses(status), local) : local;
    // A message that keeps being retried is the same problem as a stuck one.
    const isExplained = ({ code }: Diagnosis) => explained.has(`${code === "Retrying" ? "HeldBack" : code} ${key}`);
    return diagnoses
      .filter((it) => !isExplained(it))
      .map(({ verb, message, ...it }) => {
        const remedy =
          it.code === withheldCode ? buildOverridableRemedy(known, { byKey, remedies }) : buildRemedy(verb, object, remedies);
        const text = truncateLines(redactSecrets(message));
        return { ...it, ...remedy, message: `${formatNotificationName(identity)}: ${text}${remedy.message}` };
      });
  });
}

/** The core's errors replace those of the Ready condition. A warning in the condition is kept. */
function addErrors(ofStatus: readonly Diagnosis[], local: readonly Diagnosis[]): readonly Diagnosis[] {
  const errors = local.filter((it) => it.severity === "error");
  if (errors.length === 0) return ofStatus;
  return [...errors, ...ofStatus.filter((it) => it.severity !== "error" || it.verb !== "edit")];
}

/** Resolving a GitRepo's rules records their conflicts in the state, where `createProblemFinder` reads them. */
function detectRuleConflicts(state: CoreState): void {
  for (const gitRepo of state.inventory.gitRepos()) resolveGitRepoRules(state, gitRepo);
}

/** Returns a function that runs the core's checks on a Notification. */
function createLocalDiagnoser(state: CoreState): (known: TrackedNotification) => readonly Diagnosis[] {
  const findProblems = createProblemFinder(state);
  const findUnmatched = createUnmatchedFinder(state);
  return (known) => {
    const unmatched = known.notification === null ? [] : findUnmatched(known.notification);
    const { problems, warnings } = findProblems({ known, unmatched });
    const fallback = known.problems.length > 0 ? `${describeFallback(known.lastValid?.generation)} ` : "";
    // Each of these names the fields that the platform team must open, so none may be cut off.
    const { withheld = [], others = [] } = Object.groupBy(problems, (it) => (it.code === withheldCode ? "withheld" : "others"));
    return [
      ...mergeProblems("error", others, fallback),
      ...withheld.flatMap((it) => mergeProblems("error", [it])),
      ...mergeProblems("warning", warnings),
    ];
  };
}

/** One diagnosis with the code of the first problem and a line for each; none if there are no problems. */
function mergeProblems(severity: Diagnosis["severity"], problems: readonly Problem[], prefix = ""): readonly Diagnosis[] {
  const [first] = problems;
  if (first === undefined) return [];
  return [{ severity, code: first.code, message: prefix + problems.map(formatProblem).join("\n"), verb: "edit" }];
}

/** Helm and Fleet would undo an edit of their object, or fail on it at the next upgrade. */
function buildRemedy(verb: Diagnosis["verb"], object: RawObject, remedies: RemedyBuilder): DoctorRemedy {
  const { kind, namespace, name } = readIdentity(object);
  const manager = getHelmRelease(object);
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

/** The list `overridable` is in the ClusterNotification, and not in the override that has the problem. */
function buildOverridableRemedy(
  { identity, notification }: TrackedNotification,
  { byKey, remedies }: { byKey: ReadonlyMap<string, RawObject>; remedies: RemedyBuilder },
): DoctorRemedy {
  const name = notification === null ? identity.name : getFamilyName(notification);
  const object = byKey.get(getNotificationKey({ kind: "ClusterNotification", namespace: "", name }));
  if (object === undefined) return { message: "", commands: [] };
  const { message, commands } = buildRemedy("edit", object, remedies);
  return { message: ` That list is in the ClusterNotification ${name}.${message}`, commands };
}

/** The keys of the Notifications whose conditions show that a git host denies access. An outage has a different reason. */
export function findDeniedNotifications(objects: readonly RawObject[]): ReadonlySet<string> {
  const isDenied = ({ code }: Diagnosis) => ["NotInstalled", "NotFound", "Refused"].includes(code);
  return new Set(
    objects
      .filter((it) => readDiagnoses(toObject(it["status"])).some(isDenied))
      .map((it) => getNotificationKey(readIdentity(it))),
  );
}

function readIdentity({ kind, metadata }: RawObject): NotificationIdentity {
  const { namespace, name } = toObject(metadata);
  return { kind: kind === "Notification" ? kind : "ClusterNotification", namespace: toName(namespace), name: toName(name) };
}

function readDiagnoses({ conditions }: RawObject): readonly Diagnosis[] {
  return toArray(conditions)
    .map(toObject)
    .flatMap(({ type, status, reason, message }): Diagnosis | [] => {
      const details = { code: toName(reason), message: typeof message === "string" ? message : "" };
      if (type === "Ready" && reason !== "Valid")
        return { ...details, severity: status === "True" ? "warning" : "error", verb: "edit" };
      // "Invalid" only points to the other condition.
      if (type !== "Delivering" || status === "True" || reason === "Invalid") return [];
      return { ...details, severity: reason === "BadReference" ? "warning" : "error", verb: "describe" };
    });
}

const linesShownMax = 2;

/** A condition has one line for each problem. */
function truncateLines(message: string): string {
  const lines = message.split("\n");
  const more = lines.length - linesShownMax;
  return [...lines.slice(0, linesShownMax), ...(more > 0 ? [`(${more} more not shown.)`] : [])].join(" ");
}
