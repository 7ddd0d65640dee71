import type { IncomingMessage } from "node:http";
import { setTimeout as delay } from "node:timers/promises";
import { commitDiff } from "../world/git-commit-diff.ts";
import { listedDiffs } from "../world/gitlab-diffs.ts";
import {
  type GitLabDeployment,
  GitLabError,
  type GitLabProject,
  type GitLabUser,
  type MergeRequest,
  type StatusDraft,
} from "../world/gitlab-project.ts";
import { type HttpFace, type HttpFaceOptions, readBody, startHttpFace } from "./http-face.ts";

/** The users, by their tokens. The reader may write nothing. */
const users: ReadonlyMap<string, GitLabUser> = new Map(
  ["signalman", "developer", "reader", "renovate"].map((username, index) => [`${username}-token`, { id: index + 1, username }]),
);

interface Call {
  readonly project: GitLabProject;
  readonly user: GitLabUser;
  readonly query: URLSearchParams;
  readonly body: StatusDraft & GitLabDeployment & { readonly body: string };
  /** The commits that a status is being written to. */
  readonly locks: Set<string>;
}

interface Answer {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: unknown;
}

/** Serves one project as GitLab's API, below /api/v4 with any prefix. */
export async function startGitLabApi(project: GitLabProject, options: HttpFaceOptions = {}): Promise<HttpFace> {
  const locks = new Set<string>();
  return await startHttpFace(async (request, response) => {
    const {
      status = 200,
      headers,
      body,
    } = await answer(request, { project, locks }).catch((error: unknown): Answer => {
      if (error instanceof GitLabError) return { status: error.status, body: { message: error.said } };
      throw error;
    });
    response.writeHead(status, { "content-type": "application/json", ...headers }).end(JSON.stringify(body));
  }, options);
}

async function answer(request: IncomingMessage, { project, locks }: Pick<Call, "project" | "locks">): Promise<Answer> {
  const { pathname, searchParams: query, search } = new URL(request.url ?? "", "http://localhost");
  const body = JSON.parse((await readBody(request, 2 ** 22)) || "{}") as Call["body"];
  const [, api, name = "", rest = ""] = /^(.*\/api\/v4)\/(?:user|projects\/([^/]+)(.*))$/.exec(pathname) ?? [];
  if (api === undefined) throw new GitLabError(404, "404 Not Found");
  const user = userOf(request);
  if (user === undefined) throw new GitLabError(401, "401 Unauthorized");
  const waitSeconds = project.admit(`${request.method} ${pathname}${search}`, Date.now());
  if (waitSeconds > 0) return { status: 429, headers: { "retry-after": String(waitSeconds) }, body: { message: "Retry later" } };
  if (name === "") return { body: user };
  const isRead = request.method === "GET";
  const age = name === String(project.id) ? 0 : project.paths.indexOf(decodeURIComponent(name));
  if (age < 0) throw new GitLabError(404, "404 Project Not Found");
  if (age > 0)
    return { status: isRead ? 301 : 405, headers: { location: `${api}/projects/${project.id}${rest}${search}` }, body: {} };
  if (!isRead && user.username === "reader") throw new GitLabError(403, "403 Forbidden");
  if (needsDisabledFeature(project, rest)) throw new GitLabError(403, "403 Forbidden");
  return await answerByRoute(request, rest, { project, user, query, body, locks });
}

function userOf({ headers }: IncomingMessage): GitLabUser | undefined {
  return users.get(headers.authorization?.replace("Bearer ", "") ?? "");
}

function needsDisabledFeature({ disabled }: GitLabProject, path: string): boolean {
  if (disabled.has("mergeRequests") && path.includes("/merge_requests")) return true;
  return disabled.has("builds") && path.startsWith("/deployments");
}

/** Runs the first of `routes` that matches. `path` is relative to the project's URL. */
async function answerByRoute({ method }: IncomingMessage, path: string, call: Call): Promise<Answer> {
  for (const [route, handle] of Object.entries(routes)) {
    const match = new RegExp(`^${route.replaceAll("*", "([^/]+)")}$`).exec(`${method} ${path}`);
    if (match === null) continue;
    const [first = "", second = ""] = match.slice(1).map(decodeURIComponent);
    const result = await handle(call, first, second);
    return Array.isArray(result) ? paged(result, call.query) : { status: method === "POST" ? 201 : 200, body: result };
  }
  throw new GitLabError(404, "404 Not Found");
}

const routes: Readonly<Record<string, (call: Call, first: string, second: string) => unknown>> = {
  "GET ": ({ project }) => ({
    id: project.id,
    path_with_namespace: project.paths[0],
    default_branch: project.git.defaultBranch,
    visibility: project.visibility,
    builds_access_level: project.disabled.has("builds") ? "disabled" : "enabled",
  }),
  "GET /repository/branches/*": ({ project }, name) => ({
    name,
    commit: commitOf(project, project.git.head(name) ?? missing("Branch")),
  }),
  "GET /repository/merge_base": async ({ project, query }) => {
    const [one = "", other = ""] = query.getAll("refs[]");
    const unknown = [one, other].find((it) => project.git.lookup(it) === null);
    if (unknown !== undefined) throw new GitLabError(400, `Could not find ref: ${unknown}`);
    return commitOf(project, (await project.git.compare(one, other)).mergeBase ?? missing("Merge Base"));
  },
  "GET /repository/commits": async ({ project, query }) => {
    const [base = "", head = ""] = query.get("ref_name")?.split("..") ?? [];
    return (await project.git.range(base, head).catch(() => [])).map((it) => commitOf(project, it)).reverse();
  },
  "GET /repository/commits/*": async ({ project, query }, sha) => {
    const commit = commitOf(project, sha);
    if (query.get("stats") === "false") return commit;
    const files = await commitDiff(project.git, commit.id);
    const sum = (name: "additions" | "deletions") => files.reduce((count, it) => count + it[name], 0);
    const [additions, deletions] = [sum("additions"), sum("deletions")];
    return { ...commit, stats: { additions, deletions, total: additions + deletions } };
  },
  "GET /repository/commits/*/diff": async ({ project }, sha) =>
    listedDiffs(await commitDiff(project.git, commitOf(project, sha).id), project),
  "GET /repository/commits/*/merge_requests": ({ project }, sha) =>
    project.mergeRequests
      .filter((it) => [...it.commits, it.merge_commit_sha, it.squash_commit_sha, it.merged_commit_sha].includes(sha))
      .map((it) => shown(project, it)),
  "GET /repository/commits/*/statuses": ({ project, query }, sha) => {
    const { id } = commitOf(project, sha);
    return project.jobs.filter((it) => it.sha === id && (!it.retried || query.get("all") === "true") && isAsked(it, query));
  },
  "POST /statuses/*": async ({ project, body, user, locks }, sha) => {
    if (locks.has(sha)) throw new GitLabError(409, "Another update to this commit status is in progress");
    locks.add(sha);
    await delay(2);
    locks.delete(sha);
    return project.postStatus(commitOf(project, sha).id, body, user);
  },
  "GET /merge_requests": ({ project, query }) => {
    const found = project.mergeRequests.filter((it) => isAsked(it, query)).map((it) => shown(project, it));
    if (query.get("order_by") === "updated_at") found.sort((one, other) => one.updated_at.localeCompare(other.updated_at));
    return found.reverse();
  },
  "GET /merge_requests/*/commits": ({ project }, iid) =>
    project
      .mergeRequest(Number(iid))
      .commits.map((it) => ({ ...commitOf(project, it), parent_ids: [] }))
      .reverse(),
  "GET /merge_requests/*": ({ project }, iid) => shown(project, project.mergeRequest(Number(iid))),
  "GET /merge_requests/*/notes": ({ project, query }, iid) => {
    const { notes } = project.mergeRequest(Number(iid));
    return query.get("sort") === "asc" ? notes : notes.toReversed();
  },
  "POST /merge_requests/*/notes": ({ project, body, user }, iid) => {
    const note = { id: project.nextId(), author: user, body: project.withoutCommands(body.body) };
    project.mergeRequest(Number(iid)).notes.push(note);
    return note;
  },
  "PUT /merge_requests/*/notes/*": ({ project, body }, iid, id) => {
    const note = project.mergeRequest(Number(iid)).notes.find((it) => it.id === Number(id)) ?? missing("Note");
    return Object.assign(note, { body: project.withoutCommands(body.body) });
  },
  "GET /deployments": ({ project, query }) => {
    const found = project.deployments.filter((it) => isAsked(it, query));
    return query.get("sort") === "desc" ? found.toReversed() : found;
  },
  "POST /deployments": ({ project, body }) => project.addDeployment(body),
  "PUT /deployments/*": ({ project, body }, id) => project.changeDeployment(Number(id), body.status),
};

function missing(what: string): never {
  throw new GitLabError(404, `404 ${what} Not Found`);
}

function commitOf({ git }: GitLabProject, reference: string) {
  const { sha, parents, message, authorName, authorEmail, committedMs } =
    git.lookup(git.resolve(reference) ?? "") ?? missing("Commit");
  return {
    id: sha,
    parent_ids: parents,
    message,
    author_name: authorName,
    author_email: authorEmail,
    committed_date: new Date(committedMs).toISOString(),
  };
}

function shown(
  { id, paths }: GitLabProject,
  { notes: _notes, commits: _commits, base: _base, merged_commit_sha: _merged, ...request }: MergeRequest,
) {
  const web_url = `https://gitlab.example.com/${paths[0]}/-/merge_requests/${request.iid}`;
  return {
    ...request,
    id: 9_000 + request.iid,
    web_url,
    updated_at: request.merged_at ?? new Date().toISOString(),
    author: users.get(`${request.author}-token`),
    merge_user: request.state === "merged" ? users.get("developer-token") : null,
    source_project_id: id,
    target_project_id: id,
  };
}

function isAsked(item: object, query: URLSearchParams): boolean {
  return Object.entries(item).every(([field, value]) => !query.has(field) || query.get(field) === value);
}

/** Hidden items are removed after paging, so a page can be short without being the last. */
function paged(items: readonly object[], query: URLSearchParams): Answer {
  const size = Math.min(Number(query.get("per_page") ?? 20), 100);
  const page = Number(query.get("page") ?? 1);
  const body = items.slice((page - 1) * size, page * size).filter((it) => !("isHidden" in it));
  return { headers: { "x-next-page": page * size < items.length ? String(page + 1) : "" }, body };
}
