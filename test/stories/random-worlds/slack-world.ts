import { Dice } from "../../../simulator/simulation/dice.ts";
import { play } from "../../../simulator/simulation/play.ts";
import { noSeams, type Seams } from "../../../simulator/simulation/seams.ts";
import type { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";
import { type SlackMessage, SlackWorld } from "../../../simulator/world/slack.ts";
import type { Send } from "../../../src/core/delivery/stream/effect.ts";
import type { HttpRequest } from "../../../src/http/request.ts";
import { recipe } from "../../support/samples/recipe.ts";

/** A request that Slack has executed. */
export interface SlackCall {
  readonly kind: "post" | "edit" | "reply";
  readonly send: Send;
  /** The message in the channel that it created, edited or replied to. */
  readonly message: SlackMessage;
  readonly sentMs: number;
  readonly arrivedMs: number;
  /** True if the sender has read Slack's response. */
  isAnswered: boolean;
}

export interface PlayedSlack {
  readonly world: SimulatedWorld;
  readonly calls: readonly SlackCall[];
}

/** One message for each commit of a GitRepo. test/stories/apps has the recipe with its own events. */
const events = ["Deploying", "Waiting", "Ready", "Failed", "RolledBack", "Degraded", "Removed"].map((it) => `GitRepo${it}`);

/** Runs the seed's story and faults with the Slack recipe as the only destination. Occasionally, somebody deletes a message. */
export async function playWithSlack(seed: number, seams: Seams = noSeams): Promise<PlayedSlack> {
  const slack = new SlackWorld();
  const dice = new Dice(seed).fork("slack");
  const destinations = [
    { ...recipe("slack-one-message"), events, unchanged: "skip", order: dice.pick(["latest", "latest", "every"]) },
  ];
  const sent = new Map<HttpRequest, Pick<SlackCall, "send" | "sentMs">>();
  const calls = new Map<HttpRequest, SlackCall>();
  let now = () => 0;
  const notification: Seams["notification"] = (object) => {
    const { spec, ...rest } = object as { spec: object };
    return { ...rest, spec: { ...spec, destinations } };
  };
  const receiver: Seams["receiver"] = (request) => {
    const answer = slack.call(new URL(request.url).pathname, request.body);
    const written = slack.messages.find((it) => it.ts === answer.ts);
    const message = slack.messages.find((it) => it.ts === written?.threadTs) ?? written;
    if (message !== undefined) {
      const kind = request.url.endsWith("update") ? "edit" : message === written ? "post" : "reply";
      calls.set(request, { kind, message, ...sent.get(request)!, arrivedMs: now(), isAnswered: false });
      message.isDeleted = dice.chance(0.03);
    }
    return { status: 200, headers: {}, body: JSON.stringify(answer) };
  };
  const io: Seams["io"] = (own, send) => ({
    ...own,
    http: async (request, signal) => {
      sent.set(request, { send, sentMs: now() });
      const response = await own.http(request, signal);
      const call = calls.get(request);
      if (call !== undefined) call.isAnswered = response.status === 200;
      return response;
    },
  });
  const onWorld = (world: SimulatedWorld) => void (now = () => world.nowMs);
  const world = await play({ seed, onWorld, seams: { ...seams, notification, receiver, io } });
  return { world, calls: [...calls.values()] };
}
