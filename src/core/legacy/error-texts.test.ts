import { expect, test } from "vitest";
import { dumpingErrors, quotingErrors } from "../../../test/support/samples/fleet-errors.ts";
import { sanitizeLegacySentence, sanitizeLegacyFullError } from "./error-texts.ts";
import { formatSentence } from "../message/sentences/sentence.ts";
import { parseBundleCause } from "../message/sentences/cause-text.ts";

test.each(Object.entries({ ...quotingErrors, ...dumpingErrors }))("%s loses its value, wherever it was cut", (_, { text }) => {
  const message = text("zq7zq7 zq7");
  const cause = parseBundleCause({ bundle: "shop-web", message });
  for (let max = 60; max < 300; max += 1)
    expect(sanitizeLegacySentence(formatSentence({ prefix: "1/1 clusters failed", names: ["c1"], cause }, max))).not.toContain(
      "zq",
    );
  expect(sanitizeLegacyFullError(`shop-web on c1:\n${message}\n\nshop-db on c1, c2:\n${message}`)).not.toContain("zq");
});

test("the field and the cause stay", () => {
  const stored = '1/1 clusters failed: stg: vals-app: ConfigMap "conf": metadata.labels: "zq7 x": a valid label must be empty';
  expect(sanitizeLegacySentence(stored)).toBe(stored.replace("zq7 x", "[withheld]"));
});

test.each([
  "Waiting for Fleet to apply this commit",
  "1/3 clusters ready, 2 updating: c2, c3",
  "Fleet could not apply this commit: invalid fleet.yaml: line 1: found 'x'",
  "1/3 clusters ready, 2 offline: c2, c3: on c2, last check-in at 12:03 UTC on 23 Nov",
  "1/3 clusters ready, 2 updating: c2, c3: held back because c1 failed",
  "Deployed, then changed on 1/1 clusters: c1: shop-web: ConfigMap shop/web differs in data.color",
  "4/4 clusters failed: c1, c2, c3 and 1 more: shop-web: not ready since 12:00 UTC: Deployment shop/web: Replicas: 0/1",
  "Not deployed in time, 0/1 clusters ready: Fleet has not given the change to the cluster (bundle shop-web, cluster c7)",
])("Signalman's own text stays: %s", (sentence) => {
  expect(sanitizeLegacySentence(sentence)).toBe(sentence);
});
