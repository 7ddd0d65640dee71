import { limits } from "../../core/limits.ts";
import type { HostComments } from "../../ports/git-host.ts";
import { path } from "../shared/path.ts";
import type { Dialect } from "../shared/rest-host.ts";
import * as answers from "./answers.ts";
import { gitOnGitea } from "./git.ts";
import type { RepositoryApi } from "./repository-api.ts";
import { giteaStatuses } from "./statuses.ts";

export const gitea: Dialect = {
  name: "gitea",
  // An administrator can lower the size of a page, so a short page need not be the last.
  paging: {
    size: { limit: "50" },
    hasNext: (headers, { onPage, seen }) => onPage > 0 && seen < Number(headers.get("x-total-count") ?? Infinity),
  },
  settleMs: limits.unknownOutcomeMs,
  rights:
    "Grant the token the scopes write:repository, write:issue and read:user, and grant its user write access to the repository",
  async open(api, name) {
    // A renamed repository takes writes only under its new name.
    const { full_name, default_branch } = await api.recall(rootOf(name), answers.repository);
    const repository = { api, root: rootOf(full_name) };
    return {
      check: async () => void (await api.get(repository.root, answers.repository)),
      git: gitOnGitea(repository, default_branch),
      statuses: giteaStatuses(repository),
      comments: giteaComments(repository),
    };
  },
  assume({ pathname }, posted) {
    const user = { id: 1, login: "signalman" };
    const [, name, rest] = /\/repos\/([^/]+\/[^/]+)(.*)$/.exec(pathname) ?? [];
    if (rest === undefined) return user;
    if (rest === "") return { full_name: name, default_branch: "main" };
    if (rest.endsWith("/comments")) return posted(pathname).map((it) => ({ ...it, user }));
    const statuses = posted(pathname.replace(/commits\/(\w+)\/status$/, "statuses/$1"));
    return { statuses: statuses.map((it) => ({ target_url: "", ...it, status: it["state"] })) };
  },
};

function rootOf(name: string): string {
  const slash = name.lastIndexOf("/");
  return path`/repos/${name.slice(0, slash)}/${name.slice(slash + 1)}`;
}

function giteaComments({ api, root }: RepositoryApi): HostComments {
  return {
    asText: (body) => body,
    async *own(pullRequest) {
      const { id } = await api.recall("/user", answers.user);
      // This list has no pages.
      const comments = await api.get(`${root}/issues/${pullRequest}/comments`, answers.comments);
      yield* comments.filter((it) => it.user?.id === id);
    },
    create: ({ pullRequest, body }) => api.write("POST", `${root}/issues/${pullRequest}/comments`, { body }),
    edit: async (id, { body }) => void (await api.write("PATCH", `${root}/issues/comments/${id}`, { body })),
  };
}
