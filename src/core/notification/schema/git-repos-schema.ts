import { z } from "zod";
import { limits } from "../../limits.ts";
import { createSelectorSchema } from "./label-selector-schema.ts";
import { createSetSchema, createTextSchema } from "../../fields/shared-schemas.ts";

/** The limit for the entries of `gitRepos.names` and of `gitRepos.namespaces`. A label selector can select more GitRepos. */
export const globsMax = 50;

const createGlobSchema = (what: string) =>
  createTextSchema({
    max: limits.globLengthMax,
    pattern: "^[-a-z0-9.*?]+$",
    code: "InvalidPattern",
    allowed: `a pattern for ${what}. Use lowercase letters, digits, "-" and "."; "*" matches any characters, and "?" matches one character`,
  });

const createSelectionFields = (kind: "GitRepo" | "HelmOp") => ({
  names: createSetSchema(createGlobSchema(`${kind} names`), { max: globsMax }).describe(
    `Glob patterns. At least one must match the ${kind} name.`,
  ),
  selector: createSelectorSchema(`the ${kind}s`),
});
const createNamespacesSchema = (kind: "GitRepo" | "HelmOp") =>
  createSetSchema(createGlobSchema("namespaces"), { max: globsMax }).describe(
    `Glob patterns. At least one must match the ${kind} namespace.`,
  );

export const gitReposSchema = z
  .strictObject(createSelectionFields("GitRepo"))
  .partial()
  .describe("GitRepos to report on. Default: all in the Notification's namespace.");

export const clusterGitReposSchema = z
  .strictObject({ ...createSelectionFields("GitRepo"), namespaces: createNamespacesSchema("GitRepo") })
  .partial()
  .describe("GitRepos to report on. Default: all, in every namespace.");

export const helmOpsSchema = z
  .strictObject(createSelectionFields("HelmOp"))
  .partial()
  .describe(
    "HelmOps to report on (webhook and history destinations only). {} selects all in the Notification's namespace. Default: none.",
  );

export const clusterHelmOpsSchema = z
  .strictObject({ ...createSelectionFields("HelmOp"), namespaces: createNamespacesSchema("HelmOp") })
  .partial()
  .describe("HelmOps to report on (webhook and history destinations only). {} selects all, in every namespace. Default: none.");
