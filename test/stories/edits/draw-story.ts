import { Dice } from "../../../simulator/simulation/dice.ts";
import { defaultName, type Env, type GitRepo, type Service, type Spec, type Target, type Webhook } from "./configuration.ts";
import type { Act, SpecChange, Step, Story } from "./story.ts";
import { services } from "./world.ts";

const apps = ["cart", "mail", "pay", "shop", "web"];
const envs: readonly Env[] = ["prod", "edge", "dev"];
const overrideNames = ["pager-one", "pager-two"];
const stepCount = 18;

/** Generates a random fleet, a default, and steps that mix outages with edits. */
export function drawStory(seed: number): Story {
  const dice = new Dice(seed).fork("edits");
  const clusters = ["c1", "c2", "c3"];
  const spec: Spec = {
    webhook: { preset: "pagerduty", address: "us", service: "platform" },
    isProductionOnly: dice.chance(0.6),
    ...(dice.chance(0.4) && { team: "a" }),
    ...(dice.chance(0.3) && { targets: drawTargets(dice) }),
  };
  const gitRepos = drawGitRepos(dice, clusters);
  const plot = new Plot(dice, gitRepos, clusters);
  const story: Story = {
    seed,
    envs: { c1: "prod", c2: dice.pick(["prod", "edge"]), c3: dice.pick(envs) },
    gitRepos,
    spec,
    isClusterWide: dice.chance(0.25),
    steps: Array.from({ length: stepCount }, () => plot.drawStep()),
  };
  return story.isClusterWide === true ? separateServices(story) : story;
}

/**
 * A ClusterNotification and its overrides have their Secrets in different namespaces. Signalman treats two Secrets as two
 * receivers, so the default must not use the service of an override.
 */
function separateServices(story: Story): Story {
  const rename = <Part>(part: Part, from: RegExp, to: Service) =>
    JSON.parse(JSON.stringify(part).replace(from, `"service":"${to}"`)) as Part;
  const renameInDefault = <Part>(part: Part) => rename(part, /"service":"shop"/g, "payments");
  const steps = story.steps.map((step) => {
    if (!("name" in step)) return step;
    return step.name === defaultName ? renameInDefault(step) : rename(step, /"service":"\w+"/g, "shop");
  });
  return { ...story, spec: renameInDefault(story.spec), steps };
}

/** Four apps can share an alert, whether they are in one GitRepo or in four. */
function drawGitRepos(dice: Dice, clusters: readonly string[]): readonly GitRepo[] {
  const groups = dice.chance(0.75) ? apps.map((it) => [it]) : [apps.slice(0, 4), apps.slice(4)];
  return groups.map((own) => ({
    name: own.length > 1 ? "house" : own[0]!,
    apps: own,
    clusters: clusters.filter((it) => it === "c1" || own.length > 1 || own[0] === "cart" || dice.chance(0.6)),
    team: dice.chance(0.85) ? "a" : "b",
  }));
}

function drawWebhook(dice: Dice): Webhook {
  return {
    preset: dice.weighted({ pagerduty: 6, custom: 2, slack: 1 }),
    ...(dice.chance(0.75) && { address: dice.weighted({ us: 4, eu: 3, secret: 1, mistyped: 1 }) }),
    service: dice.chance(0.3) ? "platform" : dice.pick(services),
  };
}

function drawTargets(dice: Dice): readonly Target[] {
  return envs.filter(() => dice.chance(0.5)).map((env) => ({ env, ...(dice.chance(0.5) && { webhook: drawWebhook(dice) }) }));
}

/** Tracks roughly what the steps so far have done, so that most acts apply and most faults are repaired within the story. */
class Plot {
  readonly #dice: Dice;
  readonly #gitRepos: readonly GitRepo[];
  readonly #clusters: readonly string[];
  readonly #down = new Set<string>();
  readonly #silent = new Set<string>();
  readonly #overrides = new Set<string>();
  /** The acts that undo the faults so far. */
  readonly #repairs: Act[] = [];

  constructor(dice: Dice, gitRepos: readonly GitRepo[], clusters: readonly string[]) {
    [this.#dice, this.#gitRepos, this.#clusters] = [dice, gitRepos, clusters];
  }

  drawStep(): Step {
    const dice = this.#dice;
    const isHealthy = this.#down.size + this.#silent.size === 0;
    const group = dice.weighted({
      health: isHealthy ? 16 : 6,
      edit: 7,
      fault: 3,
      repair: 2 * this.#repairs.length,
      restart: 1,
    });
    if (group === "health") {
      const act = this.#drawHealthAct();
      const pauses = act.kind === "disconnect" ? [5, 35, 55, 55, 70] : [1, 5, 15, 15, 25, 25];
      return { ...act, minutes: dice.pick(pauses) };
    }
    const minutes = dice.pick([0.25, 2, 8, 15, 25]);
    if (group === "restart") return { kind: "restart", minutes };
    const draw = {
      edit: () => this.#drawEdit(),
      fault: () => this.#drawFault(),
      repair: () => this.#repairs.splice(dice.between(0, this.#repairs.length - 1), 1)[0]!,
    }[group];
    return { ...draw(), minutes, ...(dice.chance(0.12) && { isWhileStopped: true }) };
  }

  #drawHealthAct(): Act {
    const dice = this.#dice;
    const [healthy, online] = [apps.filter((it) => !this.#down.has(it)), this.#clusters.filter((it) => !this.#silent.has(it))];
    const kind = dice.weighted({
      fail: healthy.length > 0 && online.length > 0 ? 4 : 0,
      recover: this.#down.size > 0 ? 5 : 0,
      disconnect: online.length > 1 ? 2 : 0,
      reconnect: this.#silent.size > 0 ? 4 : 0,
    });
    if (kind === "disconnect" || kind === "reconnect") {
      const clusters = this.#drawSome(kind === "disconnect" ? online : [...this.#silent], 0.3);
      for (const it of clusters) this.#silent[kind === "disconnect" ? "add" : "delete"](it);
      return { kind, clusters };
    }
    const chosen = this.#drawSome(kind === "fail" ? healthy : [...this.#down], dice.pick([0, 0.9]));
    for (const it of chosen) this.#down[kind === "fail" ? "add" : "delete"](it);
    if (kind === "recover") return { kind, apps: chosen };
    // Only c1 has all apps.
    return { kind, apps: chosen, clusters: dice.chance(0.6) ? online.slice(0, 1) : this.#drawSome(online, 0.25) };
  }

  #drawEdit(): Act {
    const dice = this.#dice;
    const unused = overrideNames.filter((it) => !this.#overrides.has(it));
    const kind = dice.weighted({
      labelCluster: 3,
      labelGitRepo: 2,
      untarget: 0.7,
      editDefault: 4,
      create: unused.length > 0 ? 4 : 0,
      editOverride: 1.5 * this.#overrides.size,
      delete: 1.5 * this.#overrides.size,
    });
    if (kind === "labelCluster") return { kind, cluster: dice.pick(this.#clusters), env: dice.pick(envs) };
    if (kind === "labelGitRepo") return { kind, gitRepo: dice.pick(this.#gitRepos).name, team: dice.pick(["a", "b", "b"]) };
    if (kind === "untarget") return { kind, gitRepo: dice.pick(this.#gitRepos).name, cluster: dice.pick(this.#clusters) };
    if (kind === "editDefault") return { kind: "edit", name: defaultName, change: this.#drawDefaultChange() };
    const name = dice.pick(kind === "create" ? unused : [...this.#overrides]);
    if (kind === "editOverride") {
      const change = dice.chance(0.6) ? { webhook: drawWebhook(dice) } : { apps: null, team: null, ...this.#drawSelection() };
      return { kind: "edit", name, change };
    }
    this.#overrides[kind === "create" ? "add" : "delete"](name);
    if (kind === "delete") return { kind, name };
    const hasTypo = dice.chance(0.15);
    if (hasTypo) this.#repairs.push({ kind: "edit", name, change: { typo: null } });
    return { kind, name, spec: { ...this.#drawSelection(), webhook: drawWebhook(dice), ...(hasTypo && { typo: "when" }) } };
  }

  #drawDefaultChange(): SpecChange {
    const dice = this.#dice;
    const field = dice.weighted({ webhook: 4, targets: 4, team: 1, when: 1 });
    if (field === "webhook") return { webhook: drawWebhook(dice) };
    if (field === "targets") return { targets: drawTargets(dice) };
    return field === "team" ? { team: dice.pick(["a", null]) } : { isProductionOnly: dice.chance(0.5) };
  }

  #drawSelection(): Pick<Spec, "apps" | "team"> {
    const names = this.#gitRepos.map((it) => it.name);
    const kind = this.#dice.weighted({ names: 6, team: 3, all: 1 });
    if (kind === "all") return {};
    return kind === "team" ? { team: "b" } : { apps: this.#drawSome(names, 0.2) };
  }

  #drawFault(): Act {
    const dice = this.#dice;
    const service: Service = dice.chance(0.6) ? "platform" : dice.pick(services);
    const [name, gitRepo] = [dice.pick([defaultName, defaultName, ...this.#overrides]), dice.pick(this.#gitRepos).name];
    const edit = (change: SpecChange): Act => ({ kind: "edit", name, change });
    const pairs = {
      typo: [edit({ typo: dice.pick(["when", "preset"]) }), edit({ typo: null })],
      suspend: [edit({ suspend: dice.pick(["spec", "destination"]) }), edit({ suspend: null })],
      secret: [
        { kind: "breakSecret", service },
        { kind: "rotateSecret", service },
      ],
      mute: [
        { kind: "mute", gitRepo },
        { kind: "unmute", gitRepo },
      ],
      pager: [{ kind: "stopPager" }, { kind: "startPager" }],
      delete: [{ kind: "delete", name: defaultName }, { kind: "restoreDefault" }],
    } satisfies Record<string, [Act, Act]>;
    const [fault, repair] = pairs[dice.weighted({ typo: 4, suspend: 3, secret: 3, mute: 1, pager: 1, delete: 0.7 })];
    this.#repairs.push(repair);
    return fault;
  }

  /** One of the items, and each other one with the given probability. */
  #drawSome(items: readonly string[], probability: number): readonly string[] {
    const one = this.#dice.pick(items);
    return items.filter((it) => it === one || this.#dice.chance(probability));
  }
}
