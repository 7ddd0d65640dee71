/** The words that a story can put into the names of a destination's marks; "" keeps the original name. */
export const markPlaces = ["", "blue", "green"] as const;
export type MarkPlace = (typeof markPlaces)[number];

/** The settings of a destination that stories change. */
export interface DestinationForm {
  readonly isThere: boolean;
  /** The word in the names of its marks. */
  readonly place: MarkPlace;
  /** The number of its GitHub token; 0 means Signalman's own App. Earlier tokens are revoked. */
  readonly token: number;
  /** Its receiver has another address. */
  readonly isMoved: boolean;
  /** Its body comes from a template, and differs from the body of `format: event`. */
  readonly isTemplate: boolean;
  /** null means the original order. */
  readonly order: "latest" | "every" | null;
  /** Its events do not include `GitRepoDeploying`. */
  readonly isBrief: boolean;
}

export interface DestinationChange {
  readonly destination: string;
  readonly change: Partial<DestinationForm>;
}

const asAtFirst: DestinationForm = {
  isThere: true,
  place: "",
  token: 0,
  isMoved: false,
  isTemplate: false,
  order: null,
  isBrief: false,
};

interface Written {
  readonly fromMs: number;
  readonly form: DestinationForm;
}

const there: readonly Written[] = [{ fromMs: -Infinity, form: asAtFirst }];
const absent: readonly Written[] = [{ fromMs: -Infinity, form: { ...asAtFirst, isThere: false } }];

/** The current and past settings of one Notification's destinations, by name. Unchanged destinations have `asAtFirst`. */
export class DestinationForms {
  readonly #written: Map<string, readonly Written[]>;

  /** `absentAtFirst`: names of destinations. */
  constructor(absentAtFirst: readonly string[] = []) {
    this.#written = new Map(absentAtFirst.map((it) => [it, absent]));
  }

  now(destination: string): DestinationForm {
    return this.#all(destination).at(-1)?.form ?? asAtFirst;
  }

  /** The forms that applied at some point in the interval (inclusive), oldest first. */
  during(destination: string, [fromMs, toMs]: readonly [fromMs: number, toMs: number]): readonly DestinationForm[] {
    const all = this.#all(destination);
    return all.filter((it, index) => it.fromMs <= toMs && (all[index + 1]?.fromMs ?? Infinity) >= fromMs).map(({ form }) => form);
  }

  /** Every form that the destination ever had. */
  ever(destination: string): readonly DestinationForm[] {
    return this.#all(destination).map(({ form }) => form);
  }

  change({ destination, change }: DestinationChange, nowMs: number): void {
    const form = { ...this.now(destination), ...change };
    this.#written.set(destination, [...this.#all(destination), { fromMs: nowMs, form }]);
  }

  #all(destination: string): readonly Written[] {
    return this.#written.get(destination) ?? there;
  }
}
