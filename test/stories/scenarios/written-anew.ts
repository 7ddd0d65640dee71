interface Written {
  readonly spec: { readonly destinations: readonly { readonly name: string }[] };
}

/** The changes that a scenario has made to its Notification. */
export class WrittenAnew {
  /** Fields that replace a destination's previous ones, by destination name. */
  readonly destinations = new Map<string, object>();
  /** Fields that replace the previous ones. undefined removes a field. */
  readonly spec: Record<string, unknown> = {};

  apply(notification: unknown): unknown {
    const { spec, ...object } = notification as Written;
    const destinations = spec.destinations.map((it) => ({ ...it, ...this.destinations.get(it.name) }));
    return { ...object, spec: { ...spec, ...this.spec, destinations } };
  }
}
