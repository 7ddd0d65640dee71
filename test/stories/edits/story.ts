import { type Configuration, defaultName, type Env, type Service, type Spec, type Team, type Webhook } from "./configuration.ts";

/** `null` removes a field. */
export type SpecChange = { readonly [Field in keyof Spec]?: Spec[Field] | null };

/** An act that does not apply changes nothing, so a story can still run if any of its acts is removed. */
export type Act =
  | { readonly kind: "fail"; readonly apps: readonly string[]; readonly clusters: readonly string[] }
  | { readonly kind: "recover"; readonly apps: readonly string[] }
  | { readonly kind: "disconnect" | "reconnect"; readonly clusters: readonly string[] }
  | { readonly kind: "labelCluster"; readonly cluster: string; readonly env: Env }
  | { readonly kind: "labelGitRepo"; readonly gitRepo: string; readonly team: Team }
  | { readonly kind: "mute" | "unmute"; readonly gitRepo: string }
  | { readonly kind: "untarget"; readonly gitRepo: string; readonly cluster: string }
  | { readonly kind: "create"; readonly name: string; readonly spec: Spec }
  | { readonly kind: "edit"; readonly name: string; readonly change: SpecChange }
  | { readonly kind: "delete"; readonly name: string }
  | { readonly kind: "breakSecret" | "rotateSecret"; readonly service: Service }
  | { readonly kind: "restoreDefault" | "stopPager" | "startPager" | "restart" };

export type Step = Act & {
  /** The time until the next step. */
  readonly minutes: number;
  /** Signalman is killed before the act, and starts a minute after it. */
  readonly isWhileStopped?: boolean;
};

export interface Story extends Omit<Configuration, "specs"> {
  /** Seeds Fleet's timings. */
  readonly seed: number;
  /** The default at the start. */
  readonly spec: Spec;
  /** The default is a ClusterNotification. */
  readonly isClusterWide?: boolean;
  readonly steps: readonly Step[];
}

/** One line for the fleet, one for the default, and one for each step. */
export function describeStory({ envs, gitRepos, spec, isClusterWide, steps }: Story): readonly string[] {
  const clusters = Object.entries(envs).map(([name, env]) => `${name} is ${env}`);
  const places = gitRepos.map(
    (it) => `${it.name}${it.apps.length > 1 ? ` (${it.apps.join(", ")})` : ""} of team ${it.team} on ${it.clusters.join(" ")}`,
  );
  return [
    `${clusters.join(", ")}; ${places.join("; ")}`,
    `${isClusterWide === true ? "ClusterNotification " : ""}${defaultName}: ${describeChange(spec)}`,
    ...steps.map((it) => `${describeStep(it)}; ${it.minutes} min`),
  ];
}

const plainActs = {
  restoreDefault: `create ${defaultName} again`,
  stopPager: "the pager answers 503",
  startPager: "the pager works again",
  restart: "restart",
};

export function describeStep(step: Step): string {
  return describeAct(step) + (step.isWhileStopped === true ? " while Signalman is stopped" : "");
}

function describeAct(act: Act): string {
  switch (act.kind) {
    case "fail":
      return `fail ${act.apps.join(", ")} on ${act.clusters.join(", ")}`;
    case "recover":
      return `recover ${act.apps.join(", ")}`;
    case "disconnect":
    case "reconnect":
      return `${act.kind} ${act.clusters.join(", ")}`;
    case "labelCluster":
      return `label ${act.cluster} env=${act.env}`;
    case "labelGitRepo":
      return `label ${act.gitRepo} team=${act.team}`;
    case "mute":
    case "unmute":
      return `${act.kind} ${act.gitRepo} by its annotation`;
    case "untarget":
      return `remove ${act.cluster} from the targets of the GitRepo ${act.gitRepo}`;
    case "create":
      return `create ${act.name}: ${describeChange(act.spec)}`;
    case "edit":
      return `edit ${act.name}: ${describeChange(act.change)}`;
    case "delete":
      return `delete ${act.name}`;
    case "breakSecret":
      return `put a wrong key into the Secret ${act.service}`;
    case "rotateSecret":
      return `put a new valid key into the Secret ${act.service}`;
    default:
      return plainActs[act.kind];
  }
}

function describeChange({ webhook, apps, team, isProductionOnly, targets, suspend, typo }: SpecChange): string {
  const describeTarget = (it: NonNullable<typeof targets>[number]) =>
    it.webhook === undefined ? it.env : `${it.env} to ${describeWebhook(it.webhook)}`;
  return [
    apps && `select ${apps.join(" ")}`,
    team && `select team ${team}`,
    team === null && !apps && "select all",
    webhook && `send to ${describeWebhook(webhook)}`,
    isProductionOnly !== undefined && (isProductionOnly ? "only production" : "all stages"),
    targets && `targets [${targets.map(describeTarget).join(", ")}]`,
    suspend !== undefined && (suspend ? `suspend the ${suspend}` : "resume"),
    typo !== undefined && (typo ? `typo in ${typo}` : "revert the typo"),
  ]
    .filter(Boolean)
    .join(", ");
}

function describeWebhook({ preset, address, service }: Webhook): string {
  return preset === "slack"
    ? "Slack"
    : `${address ?? "(inherited)"}/${service}${preset === "custom" ? " with its own body" : ""}`;
}
