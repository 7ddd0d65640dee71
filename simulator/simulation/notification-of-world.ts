import { type DestinationChange, DestinationForms } from "./destination-forms.ts";
import { rewrittenNotification } from "./rewritten-notification.ts";

/** Makes the object as it is to be now. `names`: which GitRepos it selects. */
export type NotificationMaker = (change: {
  readonly isSuspended: boolean;
  readonly generation: number;
  readonly names: readonly string[];
}) => unknown;

/** A change to an existing Notification that stays active. */
export type Rewriting = DestinationChange | { readonly isPatient: boolean };

interface Silence {
  /** "muted": the GitRepo says so itself; "others": it is there and in force, but selects other GitRepos. */
  readonly why: "off" | "muted" | "others";
  readonly fromMs: number;
  /** Infinity where it still is. */
  toMs: number;
}

export interface NotificationSetting {
  readonly name: string;
  readonly make: NotificationMaker;
  /** Of all GitRepos of the world. */
  readonly gitRepos: readonly string[];
  /** Names, or what they begin with and a `*`. */
  readonly names?: readonly string[];
  /** Destinations that it does not have at first. */
  readonly absent?: readonly string[];
  /** Destinations that tell a receiver of every rollout. */
  readonly webhooks: readonly string[];
}

/** A Notification of a world: what is in force of it, and when nothing was to be told. */
export class NotificationOfWorld {
  readonly name: string;
  readonly webhooks: readonly string[];
  /** How long a webhook waits for what GitHub knows of history (`maxHold`) at least: as it is written at first. */
  readonly maxHoldMs: number;
  isThere = true;
  isSuspended = false;
  names: readonly string[];
  /** It came, went or changed after the beginning. */
  isChanged = false;
  /** The history of changes to its destinations. */
  readonly forms: DestinationForms;
  /** Its `timing` is longer than at the beginning. */
  isPatient = false;
  /** When it last came, went or was written anew; -Infinity where it is as at the beginning. */
  changedMs = -Infinity;
  readonly #muted = new Set<string>();
  readonly #make: NotificationMaker;
  /** "" for what is about no GitRepo. */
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

  /** As it is written now. */
  get object(): unknown {
    const object = this.#make({ isSuspended: this.isSuspended, generation: this.#generation, names: this.names });
    return rewrittenNotification(object, this);
  }

  /** In which order a destination tells where no story has changed that. */
  orderAtFirst(destination: string): "latest" | "every" {
    const made = this.#make({ isSuspended: false, generation: 1, names: [] }) as {
      spec: { destinations: readonly { name: string; order?: "latest" | "every" }[] };
    };
    return made.spec.destinations.find(({ name }) => name === destination)?.order ?? "latest";
  }

  selects(gitRepo: string): boolean {
    return this.names.some((it) => it === gitRepo || (it.endsWith("*") && gitRepo.startsWith(it.slice(0, -1))));
  }

  /** It was written anew, or deleted. */
  change(nowMs: number): void {
    this.#generation += 1;
    this.isChanged = true;
    this.changedMs = nowMs;
    this.#noteSilences(nowMs);
  }

  /** The GitRepo is to be heard by nobody, or again. */
  mute(gitRepo: string, { isMuted, nowMs }: { isMuted: boolean; nowMs: number }): void {
    if (isMuted) this.#muted.add(gitRepo);
    else this.#muted.delete(gitRepo);
    this.isChanged = true;
    this.changedMs = nowMs;
    this.#noteSilences(nowMs);
  }

  /** One of its destinations is written anew, or its timing: it goes on where it was. */
  rewrite(change: Rewriting, nowMs: number): void {
    this.#generation += 1;
    this.changedMs = nowMs;
    if ("isPatient" in change) this.isPatient = change.isPatient;
    else this.forms.change(change, nowMs);
  }

  /** When it told nothing of a GitRepo: suspended, gone, about others, or the GitRepo is muted. */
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
