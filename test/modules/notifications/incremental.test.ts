import { expect, test } from "vitest";
import { Dice } from "../../../simulator/simulation/dice.ts";
import { completeNotifications } from "../../../src/core/active-rules/change-notifications.ts";
import { compileMatcher } from "../../../src/core/notification/resolving/match.ts";
import type { CoreInput } from "../../../src/core/step.ts";
import { LookingAhead } from "../../support/samples/looking-ahead.ts";
import { put } from "../../support/samples/rollout-inputs.ts";

const namespaces = ["fleet-default", "team-a"];
const apps = ["shop", "shop-dev", "payroll", "cart"];
const names = ["hook", "gate", "a", "b", "c", "d", "e"];

const fleet = namespaces.flatMap((namespace) =>
  apps.flatMap((name, index) => {
    const metadata = { namespace, name, labels: index === 0 ? {} : { team: `t${index % 2}`, app: name } };
    const object = { kind: "GitRepo", metadata, spec: { repo: `https://github.com/acme/r${index % 2}` } };
    return put(object, `${namespace}/${name}`);
  }),
);

function drawSpec(dice: Dice, isCluster: boolean): object {
  const byExpression = (operator: string, values?: string[]) => ({
    selector: { matchExpressions: [{ key: "team", operator, values }] },
  });
  const gitRepos = dice.pick([
    {},
    { names: [dice.pick(apps)] },
    { names: [dice.pick(["shop*", "*-dev", "*ayro*", "c?rt", "*"]), dice.pick(apps)] },
    { selector: { matchLabels: { team: "t1", app: dice.pick(apps) } } },
    dice.pick([byExpression("In", ["t0", "t9"]), byExpression("NotIn", ["t0"]), byExpression("Exists")]),
  ]);
  const context = dice.pick(["same", "of/{{gitRepo.name}}", "fleet/team-b/{{gitRepo.name}}"]);
  const destination = dice.pick([
    { name: "hook", webhook: { url: `https://example.com/${dice.between(0, 9)}` }, when: 'target.name != "prod"' },
    { name: "hook", suspend: true },
    { name: "status", github: { commitStatus: { context } }, ...(isCluster && dice.chance(0.3) && { final: true }) },
    ...(dice.chance(0.3) ? [{ name: "invalid!" }] : []),
  ]);
  return {
    gitRepos,
    destinations: [destination],
    ...(!isCluster && dice.chance(0.6) && { overrides: dice.pick(["hook", "hook", "gate", "a"]) }),
    ...(dice.chance(0.2) && { targets: [{ name: dice.pick(["prod", "dev"]), match: { clusterName: "c0" } }] }),
    ...(dice.chance(0.2) && { targetsFrom: dice.pick(names) }),
  };
}

/** The Notifications of a cluster, which are edited at random. */
class Editor {
  readonly objects = new Map<string, object>();
  #generation = 0;

  edit(dice: Dice): CoreInput {
    const namespace = dice.pick(["", ...namespaces, ...namespaces, "team-b"]);
    const name = dice.pick(namespace === "" ? names.slice(0, 2) : names);
    const [kind, uid] = [namespace === "" ? "ClusterNotification" : "Notification", `${namespace}/${name}`] as const;
    if (dice.chance(0.15) && this.objects.delete(uid))
      return { kind: "notification", change: { kind: "remove", notification: { kind, namespace, name } } };
    const metadata = { name, uid, generation: (this.#generation += 1), ...(namespace !== "" && { namespace }) };
    const spec: unknown = JSON.parse(JSON.stringify(drawSpec(dice, namespace === "")));
    const object = { apiVersion: "signalman.dev/v1alpha1", kind, metadata, spec };
    this.objects.set(uid, object);
    return { kind: "notification", change: { kind: "put", object } };
  }
}

/** The rules, the recorded conflicts, the rules that the streams use, and the statuses. */
function summarize(player: LookingAhead, uids: readonly string[]) {
  const { notifications, inventory, delivery } = player.state;
  const streams = [...delivery.streams.values()].filter((it) => it.orphanedFor === "" && it.identity.subject === "");
  const textsOf = (all: readonly object[] = []) => all.map((it) => JSON.stringify(it)).sort();
  const statusOf = (name: string) => {
    const { problems, warnings, lastValid } = player.reportOn(name) ?? {};
    return [name, lastValid, textsOf(problems), textsOf(warnings)];
  };
  return {
    rules: [...inventory.gitRepos()].map((it) => textsOf(notifications.resolution.getRules(it).rules)),
    conflicts: Object.fromEntries([...notifications.conflicts].map(([uid, all]) => [uid, textsOf(all)])),
    streams: Object.fromEntries(streams.map((it) => [it.key, JSON.stringify(it.rule)])),
    statuses: uids.map(statusOf),
  };
}

/** A new core with the same Notifications, and with the specs that their statuses have saved. */
function restart(player: LookingAhead, { objects }: Editor): LookingAhead {
  const saved = [...objects].map(([uid, object]): CoreInput => {
    const status = { lastValid: player.reportOn(uid)?.lastValid };
    return { kind: "notification", change: { kind: "put", object: { ...object, status } } };
  });
  const fresh = new LookingAhead();
  fresh.restart(...saved, ...fleet);
  fresh.pass(15_000);
  return fresh;
}

test.each([1, 2, 3])("random edits give the same results as evaluating all GitRepos again (seed %i)", (seed) => {
  const [dice, editor, player, thorough] = [new Dice(seed), new Editor(), new LookingAhead(), new LookingAhead()];
  for (const it of [player, thorough]) it.restart(...fleet);
  for (let round = 1; round <= 30; round += 1) {
    const edits = Array.from({ length: dice.pick([1, 1, 3]) }, () => editor.edit(dice));
    player.pass(15_000, ...player.turn(...edits));
    const answers = thorough.turn(...edits);
    completeNotifications(thorough.state, thorough.now);
    thorough.pass(15_000, ...answers);
    const uids = [...editor.objects.keys()];
    const summary = summarize(player, uids);
    expect(summary, `round ${round}`).toEqual(summarize(thorough, uids));
    // Which streams exist depends on the earlier edits.
    if (round % 10 === 0) expect(summary).toEqual({ ...summarize(restart(player, editor), uids), streams: summary.streams });
    const { levels } = player.state.notifications.resolution;
    for (const gitRepo of player.state.inventory.gitRepos())
      expect(levels.findSelecting(gitRepo)).toEqual(levels.all.filter((it) => compileMatcher(it)(gitRepo)));
  }
});
