import { z } from "zod";

/** Chooses whether a status or a check run is about the whole GitRepo, or only about the apps that its commit changed. */
export const statusScopeSchema = z
  .enum(["gitRepo", "apps"])
  .optional()
  .describe(
    "apps gives each commit the outcome of the apps that it changed, as a comment does for a pull request. gitRepo gives it the outcome of all apps of the GitRepo. A gate, a group, and a destination that leaves out GitRepoDeploying, GitRepoReady or GitRepoFailed are always about the whole. Default gitRepo.",
  );
