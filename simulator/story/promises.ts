import { demoNames, type DemoWorld } from "../demo-world.ts";
import { eventOf, shownByFleet, statusContext } from "./expectation.ts";

/**
 * Watches the demo's world for a success that is reported before its clusters run the commit or, with the scope `apps`, the apps
 * that the commit changed. At the end, `broken` also checks for duplicate messages, messages out of order, and statuses that are
 * still pending.
 */
export class Promises {
  readonly #world: DemoWorld;
  readonly #lies: string[] = [];
  readonly #stop: () => void;

  constructor(world: DemoWorld) {
    this.#world = world;
    this.#stop = world.gitHub.onRequest(({ method, path, body, status }) => {
      const { state, description = "", context } = (body ?? {}) as Partial<Record<"state" | "description" | "context", string>>;
      if (method !== "POST" || !path.includes("/statuses/") || status >= 300 || state !== "success") return;
      const commit = path.split("/").at(-1) ?? "";
      // A gate covers its entire commit, which can still be running when Fleet has just seen the next one.
      const [shown, change] = context === statusContext ? [shownByFleet(world)?.commit ?? "", commit] : [commit, ""];
      const held = world.clustersWith(shown, change);
      if (!world.bearsOut(shown, description, change))
        this.#lies.push(`success was reported while ${held} clusters ran ${shown.slice(0, 7)}`);
    });
  }

  /** Stops watching and returns the violated guarantees; empty if there are none. */
  broken(): readonly string[] {
    this.#stop();
    return [...this.#lies, ...this.#repeated(), ...webhooksOutOfOrder(this.#world), ...this.#pending()];
  }

  #repeated(): string[] {
    const ids = this.#world.receiver.accepted().map(({ headers }) => headers["webhook-id"] ?? "");
    return ids.filter((id, index) => ids.indexOf(id) !== index).map((id) => `${id} was accepted twice`);
  }

  #pending(): string[] {
    const { gitHub } = this.#world;
    const shas = new Set(gitHub.requests.flatMap(({ path }) => /\/statuses\/([0-9a-f]{40})$/.exec(path)?.[1] ?? []));
    return [...shas].flatMap((sha) => {
      const status = gitHub.latestStatuses(demoNames.repository, sha).get(statusContext);
      return status?.state === "pending" ? [`${sha.slice(0, 7)} is still pending: ${status.description ?? ""}`] : [];
    });
  }
}

/**
 * One line for each accepted webhook whose sequence number is not the highest of its stream so far. Each stream is numbered
 * separately.
 */
export function webhooksOutOfOrder({ receiver }: DemoWorld): readonly string[] {
  const last = new Map<string, number>();
  return receiver.accepted().flatMap(({ body }) => {
    const { stream = "", sequence = 0 } = eventOf(body) ?? {};
    const before = last.get(stream) ?? -1;
    last.set(stream, sequence);
    return sequence > before ? [] : [`sequence ${sequence} arrived after ${before}`];
  });
}
