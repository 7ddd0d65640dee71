import type { HttpRequest, HttpResponse } from "../../src/http/request.ts";
import { HttpError } from "../../src/http/http-error.ts";
import type { FaultPlan } from "./fault-plan.ts";
import type { Ledger } from "./ledger.ts";
import type { Life } from "./life.ts";
import { receiverAt } from "./moved-receiver.ts";
import type { Seams } from "./seams.ts";
import type { SimulatedAccess } from "./simulated-access.ts";

export interface ReceiverOptions {
  readonly life: Life;
  readonly faults: FaultPlan;
  readonly ledger: Ledger;
  readonly access: SimulatedAccess;
  readonly accept: Seams["receiver"];
  readonly now: () => number;
  /** See Happened in ledger.ts. */
  readonly sinceMs: number;
}

/** Simulates webhook receivers and the network. The ledger records every request that arrives, even if its response is lost. */
export async function receive(options: ReceiverOptions, request: HttpRequest): Promise<HttpResponse> {
  const { life, faults } = options;
  await life.goOn();
  const fault = faults.draw("hook", receiverAt(request.url).receiver);
  switch (fault) {
    case "refused":
      throw new HttpError("ConnectFailed", { message: "connection refused", mayHaveArrived: false });
    case "status503":
      note(options, request, { isTaken: false, isLate: false });
      return { status: 503, headers: {}, body: "" };
    case "limited":
      note(options, request, { isTaken: false, isLate: false });
      return { status: 429, headers: { "retry-after": String(faults.restSeconds()) }, body: "" };
    case "killBefore":
      return await life.dieHere("before a webhook");
    case "slow":
      await life.sleep(faults.slownessMs());
      break;
    case "late":
      return await arriveLate(options, request);
    case "resetAfter":
    case "lost500":
    case "killAfter":
    case "hang":
    case null:
      break;
  }
  const { isTaken, response } = arrive(options, request, { isLate: false });
  if (fault === "killAfter") return await life.dieHere("after a webhook");
  if (fault === "lost500") return { status: 500, headers: {}, body: "" };
  if (fault === "resetAfter") throw new HttpError("ConnectionLost", { message: "reset", mayHaveArrived: true });
  if (isTaken && fault === "hang") {
    await life.sleep(request.timeoutMs);
    throw new HttpError("TimedOut", { message: "timed out", mayHaveArrived: true });
  }
  return response;
}

function arrive(options: ReceiverOptions, request: HttpRequest, { isLate }: { isLate: boolean }) {
  const status = options.access.answerTo(request.headers["authorization"]);
  const isTaken = status === 204;
  note(options, request, { isTaken, isLate });
  return { isTaken, response: isTaken ? options.accept(request) : { status, headers: {}, body: "" } };
}

/** Delays a request past its timeout. When it arrives, its sender may be dead or may have lost the Lease. */
async function arriveLate(options: ReceiverOptions, request: HttpRequest): Promise<never> {
  const { life, faults } = options;
  life.onItsWay(request.timeoutMs + faults.outageMs(), () => void arrive(options, request, { isLate: true }));
  await life.sleep(request.timeoutMs);
  throw new HttpError("TimedOut", { message: "timed out", mayHaveArrived: true });
}

function note(
  { life, ledger, now, sinceMs }: ReceiverOptions,
  { url, headers, body }: HttpRequest,
  { isTaken, isLate }: { isTaken: boolean; isLate: boolean },
): void {
  ledger.add({
    kind: "hook",
    ms: now(),
    sinceMs,
    process: life.number,
    ...receiverAt(url),
    stream: headers["signalman-stream"] ?? "",
    sequence: Number(headers["signalman-sequence"]),
    id: headers["webhook-id"] ?? "",
    body,
    isTaken,
    isLate,
  });
}
