import type { HostComments, HostedRepository } from "../../ports/git-host.ts";
import { path } from "../shared/path.ts";
import type { Dialect } from "../shared/rest-host.ts";
import * as answers from "./answers.ts";
import { gitOnGitLab } from "./git.ts";
import type { Project } from "./project.ts";
import { gitLabStatuses } from "./statuses.ts";

export const gitlab: Dialect = {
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
  rights: "Grant the token the scope api and a role that can merge into the branch (Maintainer, if the branch is protected)",
  async open(api, name): Promise<HostedRepository & Project> {
    const { id, path_with_namespace, default_branch } = await api.recall(path`/projects/${name}`, answers.project);
    // A project that has moved takes no writes under its former path.
    const root = path`/projects/${path_with_namespace === name ? name : id}`;
    const project = { api, root, id, defaultBranch: default_branch ?? "" };
    return {
      ...project,
      check: async () => void (await api.get(root, answers.project)),
      git: gitOnGitLab(project),
      statuses: gitLabStatuses(project),
      comments: gitLabNotes(project),
    };
  },
  assume({ pathname, searchParams }, posted) {
    const author = { id: 1, username: "signalman" };
    const [, name, rest] = /\/projects\/([^/]+)(.*)$/.exec(pathname) ?? [];
    if (name === undefined) return author;
    if (rest === "") return { id: 1, path_with_namespace: decodeURIComponent(name), default_branch: "main" };
    return posted(pathname.replace(/repository\/commits\/(\w+)\/statuses$/, "statuses/$1"))
      .filter((it) => ["name", "environment"].every((field) => (it[field] ?? null) === searchParams.get(field)))
      .map((it) => ({ status: it["state"], ...it, author }));
  },
};

function gitLabNotes({ api, root }: Project): HostComments {
  const notesOf = (number: number) => `${root}/merge_requests/${number}/notes`;
  return {
    // GitLab runs a line that begins with "/" as a command of the token's user; older releases can do so inside a code block. An
    // invisible space prevents that. GitLab drops carriage returns before it looks.
    asText: (body) =>
      body
        .replaceAll("\r", "")
        .replaceAll(/^([ \t]*)\//gm, "$1\u200B/")
        .trimEnd(),
    async *own(number) {
      const { id } = await api.recall("/user", answers.user);
      for await (const note of api.list(notesOf(number), answers.notes, { sort: "asc" })) if (note.author?.id === id) yield note;
    },
    create: ({ pullRequest, body }) => api.write("POST", notesOf(pullRequest), { body }),
    edit: async (id, { pullRequest, body }) => void (await api.write("PUT", `${notesOf(pullRequest)}/${id}`, { body })),
  };
}
