import type { Notification } from "../../core/notification/schema/notification.ts";

/** Used for a file that leaves its namespace to `kubectl apply -n`. */
export const placeholderNamespace = "NAMESPACE";

/** Represents the GitRepos that a Notification selects, which are not in the files. */
export const placeholderGitRepo = {
  name: "GITREPO",
  labels: {},
  repo: "https://github.com/OWNER/REPOSITORY",
  branch: "",
  revision: "",
};

/** Sets a default namespace, because a file may leave the namespace to `kubectl apply -n`. */
export function withDefaultNamespace(notification: Notification, namespace: string): Notification {
  const { identity } = notification;
  if (identity.kind === "ClusterNotification") return notification;
  return { ...notification, identity: { ...identity, namespace: identity.namespace || namespace } };
}

/** A copy of the Notification that selects all GitRepos and overrides nothing. */
export function toStandaloneNotification(notification: Notification): Notification {
  return { ...notification, spec: { ...notification.spec, gitRepos: undefined, overrides: undefined } };
}

/** A name of a GitRepo for each pattern in `gitRepos.names`. */
export function listSampleGitRepoNames({ spec }: Notification): readonly string[] {
  return (spec.gitRepos?.names ?? []).map((it) => it.replaceAll(/[*?]/g, "X"));
}
