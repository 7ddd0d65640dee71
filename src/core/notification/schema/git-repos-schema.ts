import { z } from "zod";
import { limits } from "../../limits.ts";
import { labelSelectorSchema } from "./label-selector-schema.ts";
import { setOf, text } from "../../fields/shared-schemas.ts";

/** The limit for the entries of `gitRepos.names` and of `gitRepos.namespaces`. A label selector can select more GitRepos. */
export const globsMax = 50;

const pattern = (what: string) =>
  text({
    max: limits.globLengthMax,
    pattern: "^[-a-z0-9.*?]+$",
    code: "InvalidPattern",
    allowed: `a pattern for ${what}. Use lowercase letters, digits, "-" and "."; "*" matches any characters, and "?" matches one character`,
  });

const fieldsOf = (kind: "GitRepo" | "HelmOp") => ({
  names: setOf(pattern(`${kind} names`), { max: globsMax }).describe(`Glob patterns. At least one must match the ${kind} name.`),
  selector: labelSelectorSchema(`the ${kind}s`),
});
const namespacesOf = (kind: "GitRepo" | "HelmOp") =>
  setOf(pattern("namespaces"), { max: globsMax }).describe(`Glob patterns. At least one must match the ${kind} namespace.`);

export const gitReposSchema = z
  .strictObject(fieldsOf("GitRepo"))
  .partial()
  .describe("GitRepos to report on. Default: all in the Notification's namespace.");

export const clusterGitReposSchema = z
  .strictObject({ ...fieldsOf("GitRepo"), namespaces: namespacesOf("GitRepo") })
  .partial()
  .describe("GitRepos to report on. Default: all, in every namespace.");

export const helmOpsSchema = z
  .strictObject(fieldsOf("HelmOp"))
  .partial()
  .describe(
    "HelmOps to report on (webhook and history destinations only). {} selects all in the Notification's namespace. Default: none.",
  );

export const clusterHelmOpsSchema = z
  .strictObject({ ...fieldsOf("HelmOp"), namespaces: namespacesOf("HelmOp") })
  .partial()
  .describe("HelmOps to report on (webhook and history destinations only). {} selects all, in every namespace. Default: none.");
