/** True if the whole name matches the pattern. */
export type Glob = (name: string) => boolean;

/**
 * Compiles a pattern for names. `*` matches any characters or none, `?` exactly one, and every other character itself. A match
 * takes at most name × pattern steps: each `*` takes the first position at which the next part fits, with no backtracking.
 */
export function compileGlob(pattern: string): Glob {
  const [prefix = "", ...rest] = pattern.split("*");
  const suffix = rest.pop();
  if (suffix === undefined) return (name) => name.length === prefix.length && matchesAt(name, prefix, 0);
  return (name) => {
    const end = name.length - suffix.length;
    if (end < prefix.length || !matchesAt(name, prefix, 0) || !matchesAt(name, suffix, end)) return false;
    let position = prefix.length;
    for (const segment of rest) {
      const found = findFrom(name, segment, { from: position, end });
      if (found < 0) return false;
      position = found + segment.length;
    }
    return true;
  };
}

function findFrom(name: string, segment: string, { from, end }: { from: number; end: number }): number {
  for (let at = from; at + segment.length <= end; at++) if (matchesAt(name, segment, at)) return at;
  return -1;
}

function matchesAt(name: string, segment: string, at: number): boolean {
  for (let index = 0; index < segment.length; index++) {
    const expected = segment[index];
    if (expected !== "?" && expected !== name[at + index]) return false;
  }
  return true;
}
