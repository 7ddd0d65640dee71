import * as fc from "fast-check";
import { expect, test } from "vitest";
import { truncateError } from "./truncate-error.ts";
import { summarizeError, shortenError } from "./error-text.ts";
import { createSampleMessage } from "../sample-message.ts";
import { buildCommitStatus } from "../status/status-description.ts";

// The texts follow the source of rancher/fleet's pull requests 5446 and 5549. No real Fleet made them.

const unreadable = (folder: string, cause: string) =>
  `${folder}: failed to process bundle: reading fleet.yaml: error converting YAML to JSON: yaml: ${cause}`;
const cart = unreadable("apps/cart", "line 4: could not find expected ':'");
const web = unreadable("apps/web", "line 1: did not find expected ',' or ']'");
const cartLine = "apps/cart: invalid fleet.yaml: line 4: could not find expected ':'";

test.each([
  [cart, cartLine],
  [`${cart}\n${web}`, `${cartLine} • apps/web: invalid fleet.yaml: line 1: did not find expected ',' or ']'`],
  [
    `${unreadable("my app", "unmarshal errors:\n  line 3: key is set twice")}\n${cart}`,
    `my app: invalid fleet.yaml: unmarshal errors: line 3: key is set twice • ${cartLine}`,
  ],
  [`shop-db: the bundle "shop-db" is being deleted\n${cart}`, `shop-db: the bundle "shop-db" is being deleted • ${cartLine}`],
  [`invalid path glob [: syntax error\n${cart}`, `invalid path glob [: syntax error • ${cartLine}`],
  ["db: failed to process bundle: git exited with 128\nfatal: no such ref", "db: git exited with 128 fatal: no such ref"],
  ["remote: Not found\nfatal: no such repository", "remote: Not found fatal: no such repository"],
])("the errors of a Job each keep their folder: %#", (text, line) => {
  expect(summarizeError(text)).toBe(line);
});

test("a status has the first cause whole, and names the other folder", () => {
  const failure = { kind: "job", message: `${cart}\n${web}`, clusters: [] } as const;
  expect(buildCommitStatus(createSampleMessage("GitRepoFailed", { rollout: { failure } })).description).toBe(
    `Fleet could not apply this commit: ${cartLine} • apps/web: …`,
  );
});

test("truncation, even if repeated, never puts a cause after another folder", () => {
  const lengths = fc.array(fc.nat(30), { minLength: 2, maxLength: 9 });
  fc.assert(
    fc.property(lengths, fc.integer({ min: 40, max: 400 }), (counts, max) => {
      const text = counts.map((count, index) => unreadable(`apps/${index}`, `cause ${index} `.repeat(count + 1))).join("\n");
      const shown = truncateError(summarizeError(shortenError(text, 400)), max);
      expect(shown.length).toBeLessThanOrEqual(max);
      expect(shown).toMatch(/^apps\/0: /);
      for (const part of shown.split(" • ")) expect(new Set(part.match(/\d/g)).size).toBeLessThanOrEqual(1);
    }),
  );
});

test.each([[["infra-postgres"]], [["infra-postgres", "infra-queue", "infra-cache", "infra-certificates"]]])(
  "a wait for %j names them",
  (names) => {
    const list = names.map((it) => `${it} (state: NotReady, accepted: Ready, Modified)`).join("; ");
    const message = shortenError(`waiting for dependent bundle(s) to reach an accepted state: ${list}`, 200);
    const waitingFor = [{ code: "DependencyWait", bundle: "shop-web", cluster: "c1", message, sinceMs: 0 }] as const;
    const { description } = buildCommitStatus(createSampleMessage("GitRepoDeploying", { rollout: { waitingFor } }));
    expect(description).toContain(`waiting for ${names.join(", ")}`);
  },
);
