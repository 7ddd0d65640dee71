import type { HostComments, HostedRepository } from "../../ports/git-host.ts";
import { encodePath } from "../shared/path.ts";
import type { RestAdapter } from "../shared/rest-host.ts";
import * as responses from "./responses.ts";
import { createGitLabGit } from "./git.ts";
import type { GitLabProject } from "./project.ts";
import { createGitLabStatuses } from "./statuses.ts";

export const gitLabAdapter: RestAdapter = {
  name: "gitlab",
  // Notes are filtered after paging, so a short or empty page need not be the last.
  paging: {
    size: { per_page: "100" },
    hasNext(headers, { onPage }) {
      const next = headers.get("x-next-page");
      return next === null ? (headers.get("link")?.includes('rel="next"') ?? onPage > 0) : next !== "";
    },
  },
  // A write holds a lock on its commit for up to this long.
  settleMs: 60_000,
  permissionsRemedy:
    "Grant the token the scope api and a role that can merge into the branch (Maintainer, if the branch is protected)",
  async open(api, name): Promise<HostedRepository & GitLabProject> {
    const { id, path_with_namespace, default_branch } = await api.getCached(encodePath`/projects/${name}`, responses.project);
    // A project that has moved accepts no writes under its previous path.
    const root = encodePath`/projects/${path_with_namespace === name ? name : id}`;
    const project = { api, root, id, defaultBranch: default_branch ?? "" };
    return {
      ...project,
      check: async () => void (await api.get(root, responses.project)),
      // Every user who is signed in can read an internal project.
      isPrivate: async () => (await api.get(root, responses.project)).visibility === "private",
      git: createGitLabGit(project),
      statuses: createGitLabStatuses(project),
      comments: createGitLabComments(project),
    };
  },
  fakeResponse({ pathname, searchParams }, posted) {
    const author = { id: 1, username: "signalman" };
    const [, name, rest] = /\/projects\/([^/]+)(.*)$/.exec(pathname) ?? [];
    if (name === undefined) return author;
    if (rest === "") return { id: 1, path_with_namespace: decodeURIComponent(name), default_branch: "main" };
    return posted(pathname.replace(/repository\/commits\/(\w+)\/statuses$/, "statuses/$1"))
      .filter((it) => ["name", "environment"].every((field) => (it[field] ?? null) === searchParams.get(field)))
      .map((it) => ({ status: it["state"], ...it, author }));
  },
};

function createGitLabComments({ api, root }: GitLabProject): HostComments {
  const getNotesPath = (number: number) => `${root}/merge_requests/${number}/notes`;
  return {
    // GitLab runs a line that begins with "/" as a command of the token's user; older releases can do so inside a code block. A
    // zero-width space prevents that. GitLab removes carriage returns before it searches for commands.
    sanitizeBody: (body) =>
      body
        .replaceAll("\r", "")
        .replaceAll(/^([ \t]*)\//gm, "$1\u200B/")
        .trimEnd(),
    async *listOwn(number) {
      const { id } = await api.getCached("/user", responses.user);
      for await (const note of api.list(getNotesPath(number), responses.notes, { sort: "asc" }))
        if (note.author?.id === id) yield note;
    },
    create: ({ pullRequest, body }) => api.write("POST", getNotesPath(pullRequest), { body }),
    edit: async (id, { pullRequest, body }) => void (await api.write("PUT", `${getNotesPath(pullRequest)}/${id}`, { body })),
  };
}
