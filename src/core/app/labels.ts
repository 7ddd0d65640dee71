export interface Labelled {
  readonly labels?: Readonly<Record<string, string>> | undefined;
}

/** The app, stage and stage order that a GitRepo's labels specify. */
export interface StageLabels {
  readonly app?: string | undefined;
  readonly stage?: string | undefined;
  /** A stage with a lower number gets a change first. */
  readonly order?: number | undefined;
}

/** Reads the `signalman.dev/` labels; undefined if the GitRepo has none. An order that is not a whole number is ignored. */
export function readStageLabels({ labels = {} }: Labelled): StageLabels | undefined {
  const [app, stage, order = ""] = ["app", "stage", "stage-order"].map((it) => labels[`signalman.dev/${it}`]);
  const found = { ...(app && { app }), ...(stage && { stage }), ...(/^\d{1,9}$/.test(order) && { order: Number(order) }) };
  return Object.keys(found).length === 0 ? undefined : found;
}
