// Thousands of Notifications each depend on a few others. `createIndex` finds those few, and `memoize` caches what is computed
// from them. Both use the identity of immutable objects. So nothing has to be invalidated, and a result is freed with its inputs.

interface Memo<Result> {
  next?: WeakMap<object, Memo<Result>>;
  result?: Result;
}

/** Returns a function that calls `make` once for each list of inputs. `make` may depend on nothing else. */
export function memoize<Result>(): (inputs: readonly object[], make: () => Result) => Result {
  const root: Memo<Result> = {};
  return (inputs, make) => {
    let memo = root;
    for (const input of inputs) {
      const next = memo.next?.get(input) ?? {};
      (memo.next ??= new WeakMap()).set(input, next);
      memo = next;
    }
    return (memo.result ??= make());
  };
}

/**
 * Returns a function that finds the items that have any of the given keys, in list order. A list is indexed at its first use, so
 * pass the same array each time. `getCount` returns how many earlier items have a key.
 */
export function createIndex<Item>(
  getKeys: (item: Item, getCount: (key: string) => number) => readonly string[],
): (all: readonly Item[], keys: readonly string[]) => readonly Item[] {
  const once = memoize<ReadonlyMap<string, readonly number[]>>();
  const build = (all: readonly Item[]) => {
    const index = new Map<string, number[]>();
    const getCount = (key: string) => index.get(key)?.length ?? 0;
    for (const [position, item] of all.entries()) {
      for (const key of getKeys(item, getCount)) {
        const positions = index.get(key);
        if (positions === undefined) index.set(key, [position]);
        else positions.push(position);
      }
    }
    return index;
  };
  return (all, keys) => {
    const index = once([all], () => build(all));
    const positions = new Set(keys.flatMap((it) => index.get(it) ?? []));
    return [...positions].sort((one, other) => one - other).map((it) => all[it] as Item);
  };
}
