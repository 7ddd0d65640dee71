import type { Dice } from "../../../simulator/simulation/dice.ts";
import { HttpError } from "../../../src/http/http-error.ts";
import type { OnCall } from "./on-call.ts";

/** The pauses after an act: shorter than a poll, the settle time or a grace period, or long enough to reach a steady state. */
export const pausesMs = [0, 5_000, 25_000, 60_000, 240_000, 700_000];
export const restMs = 3_000_000;

/** Begins a fault that ends by itself. */
export async function beginFault(
  it: OnCall,
  dice: Dice,
  outages: { receiverMs: number; answersMs: number; hostMs: number },
): Promise<string> {
  const fault = dice.weighted({ "": 6, restart: 3, receiverMs: 1, answersMs: 1, hostMs: 1 });
  if (fault === "restart") await it.stage.restart(0);
  else if (fault !== "") outages[fault] = it.now() + dice.between(5_000, 400_000);
  return fault;
}

/** Returns the end times of the outages of the receiver, of its responses and of the git host. */
export function withOutages(it: OnCall) {
  const outages = { receiverMs: 0, answersMs: 0, hostMs: 0 };
  const { receiver } = it.stage;
  it.stage.receiver = (request, take) => {
    const response = it.now() < outages.receiverMs ? { status: 503, headers: {}, body: "" } : receiver(request, take);
    if (it.now() < outages.answersMs) throw new HttpError("ConnectionLost", { message: "reset", mayHaveArrived: true });
    return response;
  };
  it.stage.front = async (_request, pass) => (it.now() < outages.hostMs ? new Response("", { status: 503 }) : await pass());
  return outages;
}
