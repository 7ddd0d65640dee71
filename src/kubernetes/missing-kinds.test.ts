import { expect, test } from "vitest";
import { KubernetesError } from "./kubernetes-error.ts";
import { findMissingKinds } from "./missing-kinds.ts";

test.each([
  [404, ["HelmOp"]],
  [403, ["HelmOp"]],
  // The kind may exist, so its watch keeps retrying.
  [500, []],
  [0, []],
])("if every list fails with status %i, the missing kinds are %j", async (status, missing) => {
  const list = async () => {
    throw new KubernetesError({ status, reason: "Refused", message: "no" });
  };
  expect([...(await findMissingKinds({ list }, new AbortController().signal)).keys()]).toEqual(missing);
});
