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
    allowed: `a pattern for ${what}. Use lowercase letters, digits, "-" and "."; "*" stands for any characters, "?" for one`,
  });

const fieldsOf = (kind: "GitRepo" | "HelmOp") => ({
  names: setOf(pattern(`names of ${kind}s`), { max: globsMax }).describe(`Patterns; one of them must match the ${kind}'s name.`),
  selector: labelSelectorSchema(`the ${kind}s`),
});
const namespacesOf = (kind: "GitRepo" | "HelmOp") =>
  setOf(pattern("namespaces"), { max: globsMax }).describe(`Patterns; one of them must match the ${kind}'s namespace.`);

export const gitReposSchema = z
  .strictObject(fieldsOf("GitRepo"))
  .partial()
  .describe("The GitRepos to report. Default: all in the Notification's namespace.");

export const clusterGitReposSchema = z
  .strictObject({ ...fieldsOf("GitRepo"), namespaces: namespacesOf("GitRepo") })
  .partial()
  .describe("The GitRepos to report. Default: all, in every namespace.");

export const helmOpsSchema = z
  .strictObject(fieldsOf("HelmOp"))
  .partial()
  .describe(
    "The HelmOps to report, only to webhooks and the history. {} selects all in the Notification's namespace. Default: none.",
  );

export const clusterHelmOpsSchema = z
  .strictObject({ ...fieldsOf("HelmOp"), namespaces: namespacesOf("HelmOp") })
  .partial()
  .describe("The HelmOps to report, only to webhooks and the history. {} selects all, in every namespace. Default: none.");
