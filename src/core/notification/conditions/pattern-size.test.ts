import { RE2JS } from "@bufbuild/re2";
import fc from "fast-check";
import { expect, test } from "vitest";
import { estimatePatternSize } from "./pattern-size.ts";

test.each([
  ["shop-.*", 8],
  ["(ab){3}", 14],
  ["(){3,}", 11],
  ["[0-9a-f]{8}", 17],
  ["\\Q(a){9}\\E", 10],
  ["[(){9}]", 7],
])("%s has at most %i steps", (pattern, size) => {
  expect(estimatePatternSize(pattern)).toBe(size);
});

test("if case is ignored, the characters of a non-ASCII range count", () => {
  expect(estimatePatternSize("[A-\\x{1e900}]")).toBeLessThan(20);
  expect(estimatePatternSize("(?i)[A-\\x{1e900}]")).toBeGreaterThan(5_000);
  expect(estimatePatternSize("(?i)[a-z0-9_\\-\\.]")).toBeLessThan(20);
});

test("no pattern that RE2 accepts has more steps than estimated", () => {
  const part = fc.constantFrom(
    ..."( ) (?: (?i) (?s-i: (?P<n> | a ab . ^ $ \\b \\d \\pL \\p{Greek} \\x{61} \\Q \\E \\( \\) \\[ \\{ [ ] [^ [] [^]] [[:alpha:]] - : * + ? *? {2} {3,} {0,7} {2,5}? { }".split(
      " ",
    ),
  );
  const patterns = fc.array(part, { maxLength: 20 }).map((it) => it.join(""));
  let compiled = 0;
  fc.assert(
    fc.property(patterns, (pattern) => {
      const size = estimatePatternSize(pattern);
      if (size > 5_000) return;
      let matcher: RE2JS;
      try {
        matcher = RE2JS.compile(pattern);
      } catch {
        return;
      }
      compiled += 1;
      // RE2 adds two steps: the start and the match.
      expect(matcher.re2().prog.numInst()).toBeLessThanOrEqual(size + 3);
    }),
    { numRuns: 20_000 },
  );
  expect(compiled).toBeGreaterThan(1_000);
});
