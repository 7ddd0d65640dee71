import { Alarm } from "../alarm.ts";
import { type JudgedDeployment, judgeDeployment } from "./judged.ts";

/** The verdicts on a GitRepo's BundleDeployments at one moment, for scopes that all have the same settings. */
export class JudgedOnce {
  readonly #alarm: Alarm;
  readonly #known: JudgedDeployment[] = [];

  constructor(now: number) {
    this.#alarm = new Alarm(now);
  }

  /** Like `judgeDeployment`. `index` is the BundleDeployment's place in the GitRepo's view. */
  at(index: number, subject: Parameters<typeof judgeDeployment>[0], alarm: Alarm): JudgedDeployment {
    const judged = (this.#known[index] ??= judgeDeployment(subject, this.#alarm));
    alarm.passed(this.#alarm.nextMs);
    return judged;
  }
}
