import { type DestinationChange, DestinationForms } from "./destination-forms.ts";
import { rewrittenNotification } from "./rewritten-notification.ts";

/** Builds the current Notification object. `names` selects the GitRepos. */
export type NotificationMaker = (change: {
  readonly isSuspended: boolean;
  readonly generation: number;
  readonly names: readonly string[];
}) => unknown;

/** A change to an existing Notification that stays active. */
export type Rewriting = DestinationChange | { readonly isPatient: boolean };

interface Silence {
  /** "muted": the GitRepo has the annotation. "others": the Notification is active, but selects other GitRepos. */
  readonly why: "off" | "muted" | "others";
  readonly fromMs: number;
  /** Infinity until the interval ends. */
  toMs: number;
}

export interface NotificationSetting {
  readonly name: string;
  readonly make: NotificationMaker;
  /** The names of all GitRepos of the world. */
  readonly gitRepos: readonly string[];
  /** The selected GitRepos: names, or prefixes followed by `*`. */
  readonly names?: readonly string[];
  /** Destinations that it does not have at first. */
  readonly absent?: readonly string[];
  /** Destinations that report every rollout to a receiver. */
  readonly webhooks: readonly string[];
}

/** A Notification of a world: its current settings, and the intervals in which it was not allowed to send. */
export class NotificationOfWorld {
  readonly name: string;
  readonly webhooks: readonly string[];
  /** The original `maxHold`: the minimum time for which a webhook waits for GitHub's response to a history query. */
  readonly maxHoldMs: number;
  isThere = true;
  isSuspended = false;
  names: readonly string[];
  /** True if it was created, deleted or changed after the start. */
  isChanged = false;
  /** The history of changes to its destinations. */
  readonly forms: DestinationForms;
  /** Its `timing` is longer than at the beginning. */
  isPatient = false;
  /** When it was last created, deleted or changed; -Infinity if never. */
  changedMs = -Infinity;
  readonly #muted = new Set<string>();
  readonly #make: NotificationMaker;
  /** By GitRepo name; "" for messages that are not about a GitRepo. */
  readonly #silences: ReadonlyMap<string, Silence[]>;
  #generation = 1;

  constructor({ name, make, gitRepos, names = ["*"], absent = [], webhooks }: NotificationSetting) {
    this.name = name;
    this.webhooks = webhooks;
    this.names = names;
    this.forms = new DestinationForms(absent);
    this.#make = make;
    this.#silences = new Map(["", ...gitRepos].map((it) => [it, []]));
    this.#noteSilences(-Infinity);
    const { spec } = this.object as { spec: { timing: { maxHold: string } } };
    // In whole minutes.
    this.maxHoldMs = Number.parseInt(spec.timing.maxHold, 10) * 60_000;
  }

  /** The current Kubernetes object. */
  get object(): unknown {
    const object = this.#make({ isSuspended: this.isSuspended, generation: this.#generation, names: this.names });
    return rewrittenNotification(object, this);
  }

  /** A destination's original `order`. */
  orderAtFirst(destination: string): "latest" | "every" {
    const made = this.#make({ isSuspended: false, generation: 1, names: [] }) as {
      spec: { destinations: readonly { name: string; order?: "latest" | "every" }[] };
    };
    return made.spec.destinations.find(({ name }) => name === destination)?.order ?? "latest";
  }

  selects(gitRepo: string): boolean {
    return this.names.some((it) => it === gitRepo || (it.endsWith("*") && gitRepo.startsWith(it.slice(0, -1))));
  }

  /** Records that the Notification was written or deleted. */
  change(nowMs: number): void {
    this.#generation += 1;
    this.isChanged = true;
    this.changedMs = nowMs;
    this.#noteSilences(nowMs);
  }

  /** Records that a GitRepo was muted or unmuted. */
  mute(gitRepo: string, { isMuted, nowMs }: { isMuted: boolean; nowMs: number }): void {
    if (isMuted) this.#muted.add(gitRepo);
    else this.#muted.delete(gitRepo);
    this.isChanged = true;
    this.changedMs = nowMs;
    this.#noteSilences(nowMs);
  }

  /** Changes one destination or the timing. The Notification's streams continue. */
  rewrite(change: Rewriting, nowMs: number): void {
    this.#generation += 1;
    this.changedMs = nowMs;
    if ("isPatient" in change) this.isPatient = change.isPatient;
    else this.forms.change(change, nowMs);
  }

  /** The intervals in which the Notification was suspended, deleted or did not select the GitRepo, or the GitRepo was muted. */
  silencesOf(gitRepo: string): readonly Readonly<Silence>[] {
    return this.#silences.get(gitRepo) ?? [];
  }

  #noteSilences(nowMs: number): void {
    for (const [gitRepo, silences] of this.#silences) {
      const last = silences.at(-1);
      const was = last?.toMs === Infinity ? last.why : null;
      const is = this.#whySilent(gitRepo);
      if (was === is) continue;
      if (last !== undefined && was !== null) last.toMs = nowMs;
      if (is !== null) silences.push({ why: is, fromMs: nowMs, toMs: Infinity });
    }
  }

  #whySilent(gitRepo: string): Silence["why"] | null {
    if (this.isSuspended || !this.isThere) return "off";
    if (this.#muted.has(gitRepo)) return "muted";
    return gitRepo === "" || this.selects(gitRepo) ? null : "others";
  }
}
