import { type DestinationForm, markPlaces } from "./destination-forms.ts";
import type { Dice } from "./dice.ts";
import type { Scene } from "./git-acts.ts";
import type { NotificationOfWorld, Rewriting } from "./notification-of-world.ts";
import { tokenName } from "./simulated-access.ts";
import type { SimulatedWorld } from "./simulated-world.ts";

/** The destinations that stories change, by type. */
interface Changeable {
  readonly status: string;
  readonly webhooks: readonly string[];
  readonly others: readonly string[];
}

function changeable(world: SimulatedWorld, notification: NotificationOfWorld): Changeable {
  if (notification === world.team) return { status: "mark", webhooks: ["audit"], others: [] };
  const others = [
    "pr",
    ...(world.marksMore ? ["check", "environment", "workflows"] : []),
    ...(world.isGrouped ? ["group"] : []),
    ...(world.hasNews ? ["news"] : []),
    ...(world.hasClusterNews ? ["clusters"] : []),
  ];
  return { status: "status", webhooks: ["chat", "log"], others };
}

/** Gives the statuses a new or a previous context. Sometimes also replaces the token and revokes the old one. */
export function changeContext({ world, dice }: Scene): void {
  const notification = dice.pick(world.notifications);
  const { status } = changeable(world, notification);
  const { place, token } = notification.forms.now(status);
  const isReplaced = notification.isThere && dice.chance(0.4);
  if (isReplaced) world.access.revoke(tokenName(status, token));
  const change = { place: dice.pick(markPlaces.filter((it) => it !== place)), ...(isReplaced && { token: token + 1 }) };
  rewrite(world, notification, { destination: status, change });
}

export function removeDestination(scene: Scene): void {
  setThere(scene, false);
}

export function returnDestination(scene: Scene): void {
  setThere(scene, true);
}

/** Changes a webhook's URL, body, order or events. */
export function rewriteWebhook({ world, dice }: Scene): void {
  const notification = dice.pick(world.notifications);
  const destination = dice.pick(changeable(world, notification).webhooks);
  rewrite(world, notification, { destination, change: otherForm(notification.forms.now(destination), dice) });
}

/** Switches a Notification between its original timing and a longer one. */
export function changeTiming({ world, dice }: Scene): void {
  const notification = dice.pick(world.notifications);
  rewrite(world, notification, { isPatient: !notification.isPatient });
}

function otherForm({ isMoved, isTemplate, isBrief, order }: DestinationForm, dice: Dice): Partial<DestinationForm> {
  return dice.pick([
    { isMoved: !isMoved },
    { isTemplate: !isTemplate },
    { isBrief: !isBrief },
    { order: order === null ? dice.pick(["latest", "every"] as const) : null },
  ]);
}

function setThere({ world, dice }: Scene, isThere: boolean): void {
  const notification = dice.pick(world.notifications);
  const { status, webhooks, others } = changeable(world, notification);
  const all = [status, ...webhooks, ...others];
  const meant = all.filter((it) => notification.forms.now(it).isThere !== isThere);
  // Keep one destination, because a Notification without any is invalid.
  if (meant.length <= (isThere ? 0 : 1)) return;
  rewrite(world, notification, { destination: dice.pick(meant), change: { isThere } });
}

function rewrite(world: SimulatedWorld, notification: NotificationOfWorld, rewriting: Rewriting): void {
  if (!notification.isThere) return;
  world.tell(`the Notification ${notification.name} is changed: ${JSON.stringify(rewriting)}`);
  world.rewriteNotification(notification, rewriting);
}
