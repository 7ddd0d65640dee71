import { z } from "zod";

/** Chooses whether a status or a check run is about the whole GitRepo, or only about the apps that its commit changed. */
export const statusScopeSchema = z
  .enum(["gitRepo", "apps"])
  .optional()
  .describe(
    "apps reports only on the apps that the commit changed. gitRepo reports on all apps in the GitRepo. Gates, groups and destinations that omit GitRepoDeploying, GitRepoReady or GitRepoFailed always cover all apps. Default: apps.",
  );
