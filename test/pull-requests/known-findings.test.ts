import { expect, test } from "vitest";
import type { Finding } from "./judge.ts";
import { comparedWithKnown } from "./known-findings.ts";

test.each<[string, Finding["rule"][], object]>([
  ["github 7", ["silence", "silence"], { added: [], mended: [] }],
  ["github 7", ["silence", "false green"], { added: ["false green"], mended: [] }],
  ["github 7", [], { added: [], mended: ["silence"] }],
  ["github 8", ["silence"], { added: ["silence"], mended: [] }],
  ["gitlab 7", ["silence"], { added: ["silence"], mended: [] }],
])("a known finding excuses only its own kind in its own history: %s with %j", (history, rules, expected) => {
  const findings = rules.map((rule) => ({ rule, text: "" }));
  expect(comparedWithKnown(history, findings, { "github 7": ["silence"] })).toEqual(expected);
});
