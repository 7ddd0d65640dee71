import { expect, test } from "vitest";
import type { Version } from "../fleet/version.ts";
import { parseTagEdits } from "./tag-edits.ts";

const text = (sign: string, all: readonly Version[]) => all.map((it) => `${sign}${it.name}:${it.version}`);

test.each([
  [
    "a tag",
    '   image:\n     repository: r:5000/web\n-    tag: 1.1\n+    tag: "1.2" # new\r',
    "-r:5000/web:1.1 +r:5000/web:1.2 none",
  ],
  ["no repository", "   image:\n-    tag: 1.1\n+    tag: 1.2", "-:1.1 +:1.2 none"],
  ["a whole image", "   web:\n-    image: acme/web:1\n+    image: acme/web:2", "-acme/web:1 +acme/web:2 none"],
  ["braces", "-  values: { image: { tag: v1 } }\n+  values: { image: { tag: v2 } }", "-:v1 +:v2 none"],
  ["another value too", " values:\n-  imageTag: v1\n+  imageTag: v2\n+  replicas: 2", "-:v1 +:v2 harmless"],
  ["a tag of who knows what", "     pullPolicy: Always\n-    tag: v1\n+    tag: v2", "unclear"],
  ["a template", "   image:\n-    tag: v1\n+    tag: ${ .ClusterLabels.tag }", "-:v1 unclear"],
  ["another file of values", "   valuesFiles:\n-    - a.yaml\n+    - b.yaml", "unclear"],
  ["other clusters", "   clusterSelector:\n     matchLabels:\n-      env: a\n+      env: b", "unclear"],
  ["a Secret", " stringData:\n+  image: user:hunter2", "unclear"],
  ["a comment", "+# tag: v2", "none"],
  ["only another value", "   image:\n-    pullPolicy: Never\n+    pullPolicy: Always", ""],
])("%s", (_name, hunk, expected) => {
  const { removed = [], added = [], others = "" } = parseTagEdits(`@@ -1 +1 @@\n${hunk}`) ?? {};
  expect([...text("-", removed), ...text("+", added), others].join(" ")).toBe(expected);
});
