type Fields = Readonly<Record<string, unknown>>;
type Path = readonly (string | number)[];

/**
 * `on` is the legacy name of `events`, and still works. kubectl and the API server read YAML 1.1, in which a bare `on` means
 * true: `on: [GitRepoReady]` is stored as `"true": [GitRepoReady]`. So the CRDs accept all three names. Code after
 * `renameLegacyEvents` sees only `events`.
 */
export const legacyEventsNames = ["on", "true"] as const;

/** Renames each legacy name to `events`; returns `raw` itself if it has none. If both names are set, the schema rejects it. */
export function renameLegacyEvents(raw: Fields): Fields {
  const spec = raw["spec"];
  if (findLegacyEventsPaths(raw).length === 0 || !isRecord(spec)) return raw;
  const { targets } = spec;
  const renamed = Array.isArray(targets)
    ? { targets: targets.map((it: unknown) => (isRecord(it) ? renameInDestinations(it) : it)) }
    : {};
  return { ...raw, spec: { ...renameInDestinations(spec), ...renamed } };
}

/** The paths at which an object uses a legacy name of `events`: `spec.destinations[0].on`. */
export function findLegacyEventsPaths({ spec }: Fields): readonly Path[] {
  if (!isRecord(spec)) return [];
  const targets: readonly unknown[] = Array.isArray(spec["targets"]) ? spec["targets"] : [];
  const owners = [{ owner: spec as unknown, path: ["spec"] as Path }].concat(
    targets.map((owner, index) => ({ owner, path: ["spec", "targets", index] })),
  );
  return owners.flatMap(({ owner, path }) => {
    const destinations = isRecord(owner) ? owner["destinations"] : null;
    if (!Array.isArray(destinations)) return [];
    return destinations.flatMap((it, index) => (findLegacyName(it) === null ? [] : [[...path, "destinations", index, "on"]]));
  });
}

/** Turns `events` in a path back into `on`, if the object's author wrote `on`. */
export function toOriginalPath(raw: Fields, path: Path): Path {
  const position = path.indexOf("events");
  const isLegacy =
    position > 0 &&
    findLegacyEventsPaths(raw).some(
      (it) => it.length === position + 1 && it.every((key, index) => index === position || key === path[index]),
    );
  return isLegacy ? path.with(position, "on") : path;
}

/** Renames the field in all destinations of a spec or a target. */
function renameInDestinations(owner: Fields): Fields {
  const { destinations } = owner;
  return Array.isArray(destinations) ? { ...owner, destinations: destinations.map(renameInDestination) } : owner;
}

function renameInDestination(destination: unknown): unknown {
  const name = findLegacyName(destination);
  if (name === null) return destination;
  const { [name]: events, ...rest } = destination as Fields;
  return { ...rest, events };
}

/** The legacy name that a destination has instead of `events`. */
function findLegacyName(destination: unknown): string | null {
  if (!isRecord(destination) || Object.hasOwn(destination, "events")) return null;
  return legacyEventsNames.find((it) => Object.hasOwn(destination, it)) ?? null;
}

function isRecord(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
