import { limits } from "../../core/limits.ts";
import type { HostComments } from "../../ports/git-host.ts";
import { encodePath } from "../shared/path.ts";
import type { RestAdapter } from "../shared/rest-host.ts";
import * as responses from "./responses.ts";
import { createGiteaGit } from "./git.ts";
import type { GiteaRepository } from "./repository-api.ts";
import { createGiteaStatuses } from "./statuses.ts";

export const giteaAdapter: RestAdapter = {
  name: "gitea",
  // An administrator can lower the size of a page, so a short page need not be the last.
  paging: {
    size: { limit: "50" },
    hasNext: (headers, { onPage, seen }) => onPage > 0 && seen < Number(headers.get("x-total-count") ?? Infinity),
  },
  settleMs: limits.unknownOutcomeMs,
  permissionsRemedy:
    "Grant the token the scopes write:repository, write:issue and read:user, and grant its user write access to the repository",
  async open(api, name) {
    // A renamed repository accepts writes only under its new name.
    const { full_name, default_branch } = await api.getCached(getRepositoryPath(name), responses.repository);
    const repository = { api, root: getRepositoryPath(full_name) };
    return {
      check: async () => void (await api.get(repository.root, responses.repository)),
      // Without this flag, the repository is as visible as its owner: to everyone, to all users, or to all members.
      isPrivate: async () => (await api.get(repository.root, responses.repository)).private === true,
      git: createGiteaGit(repository, default_branch),
      statuses: createGiteaStatuses(repository),
      comments: createGiteaComments(repository),
    };
  },
  fakeResponse({ pathname }, posted) {
    const user = { id: 1, login: "signalman" };
    const [, name, rest] = /\/repos\/([^/]+\/[^/]+)(.*)$/.exec(pathname) ?? [];
    if (rest === undefined) return user;
    if (rest === "") return { full_name: name, default_branch: "main" };
    if (rest.endsWith("/comments")) return posted(pathname).map((it) => ({ ...it, user }));
    const written = posted(pathname.replace(/commits\/(\w+)\/status(?:es)?$/, "statuses/$1"));
    const statuses = written.map((it) => ({ target_url: "", ...it, status: it["state"] }));
    return rest.endsWith("/statuses") ? statuses : { statuses };
  },
};

function getRepositoryPath(name: string): string {
  const slash = name.lastIndexOf("/");
  return encodePath`/repos/${name.slice(0, slash)}/${name.slice(slash + 1)}`;
}

function createGiteaComments({ api, root }: GiteaRepository): HostComments {
  return {
    sanitizeBody: (body) => body,
    async *listOwn(pullRequest) {
      const { id } = await api.getCached("/user", responses.user);
      // This list is not paginated.
      const comments = await api.get(`${root}/issues/${pullRequest}/comments`, responses.comments);
      yield* comments.filter((it) => it.user?.id === id);
    },
    create: ({ pullRequest, body }) => api.write("POST", `${root}/issues/${pullRequest}/comments`, { body }),
    edit: async (id, { body }) => void (await api.write("PATCH", `${root}/issues/comments/${id}`, { body })),
  };
}
