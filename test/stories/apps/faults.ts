import type { Dice } from "../../../simulator/simulation/dice.ts";
import { HttpError } from "../../../src/http/http-error.ts";
import type { OnCall } from "./on-call.ts";

/** After an act: within a poll, the settle time, a grace period, and until all is at rest. */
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

/** Returns the times until which the receiver, its answers and the git host are out. */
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
