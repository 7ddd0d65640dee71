/** A request with its time, or the last state of something that is stored or shown. */
export interface Output {
  /** The namespace that produced the output. */
  readonly owner: string;
  /** Where the output goes: a stream's receiver, the git host, or an object. Outputs to one location keep their order. */
  readonly place: string;
  readonly text: string;
}

/** The first difference in each location where a namespace's outputs differ between two worlds. */
export function differencesFor(owner: string, one: readonly Output[], other: readonly Output[]): readonly string[] {
  const byPlace = (all: readonly Output[]) =>
    Map.groupBy(
      all.filter((it) => it.owner === owner),
      (it) => it.place,
    );
  const [left, right] = [byPlace(one), byPlace(other)];
  return [...new Set([...left.keys(), ...right.keys()])].flatMap((place) => {
    const [before = [], after = []] = [left.get(place), right.get(place)];
    const index = (before.length > after.length ? before : after).findIndex((_, at) => before[at]?.text !== after[at]?.text);
    return index === -1 ? [] : [`${place}: ${contrast(before[index]?.text ?? "nothing", after[index]?.text ?? "nothing")}`];
  });
}

/** An excerpt of both texts around their first difference. */
function contrast(one: string, other: string): string {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at += 1;
  return [one, other].map((it) => it.slice(Math.max(0, at - 40), at + 120)).join("\n    becomes ");
}
