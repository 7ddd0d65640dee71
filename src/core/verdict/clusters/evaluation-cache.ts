import { WakeTimer } from "../wake-timer.ts";
import { type EvaluatedDeployment, evaluateDeployment } from "./evaluate-deployment.ts";

/** Caches the verdicts on a GitRepo's BundleDeployments at one point in time, for scopes that all have the same settings. */
export class EvaluationCache {
  readonly #timer: WakeTimer;
  readonly #cached: EvaluatedDeployment[] = [];

  constructor(now: number) {
    this.#timer = new WakeTimer(now);
  }

  /** Like `evaluateDeployment`. `index` is the BundleDeployment's position in the GitRepo's view. */
  evaluate(index: number, subject: Parameters<typeof evaluateDeployment>[0], timer: WakeTimer): EvaluatedDeployment {
    const evaluated = (this.#cached[index] ??= evaluateDeployment(subject, this.#timer));
    timer.wakeAt(this.#timer.nextMs);
    return evaluated;
  }
}
