import { RecordedHistory } from "../world/git-recorded-history.ts";
import { commitDiff, type PatchedFile } from "../world/git-commit-diff.ts";
import { combinedState, type CommitStatusDraft } from "../world/github-commit-status.ts";
import { GitHubError, notFound } from "../world/github-error.ts";
import type { GitHubRepository } from "../world/github-repository.ts";
import {
  commitOf,
  created,
  ok,
  parameter,
  repositoryOf,
  type OperationAnswer,
  type OperationRequest,
} from "./github-api-operation.ts";
import { pageOf } from "./github-api-page.ts";
import { commitShape, minimalRepositoryShape, statusShape } from "./github-api-shapes.ts";
import { repositoryUrls } from "./github-api-urls.ts";

/** Commits, comparisons and commit statuses. */

export function createStatus(request: OperationRequest): OperationAnswer {
  const repository = repositoryOf(request);
  const {
    state,
    context,
    description,
    target_url: targetUrl,
  } = request.body as {
    state: CommitStatusDraft["state"];
    context?: string;
    description?: string | null;
    target_url?: string | null;
  };
  const draft = {
    state,
    ...(context === undefined ? {} : { context }),
    description: description ?? null,
    targetUrl: targetUrl ?? null,
  };
  const writer = request.world.installations.writer(request.principal);
  const status = repository.postStatus(parameter(request, "sha"), draft, writer);
  const shape = statusShape(status, repository, request.urls);
  return created(shape, { location: shape.url });
}

export function listStatuses(request: OperationRequest): OperationAnswer {
  const repository = repositoryOf(request);
  const statuses = repository.statuses.list(commitOf(request, parameter(request, "ref")));
  const { entries, headers } = pageOf(statuses, request);
  return ok(
    entries.map((status) => statusShape(status, repository, request.urls)),
    headers,
  );
}

export function getCombinedStatus(request: OperationRequest): OperationAnswer {
  const repository = repositoryOf(request);
  const sha = commitOf(request, parameter(request, "ref"));
  const latest = repository.statuses.latest(sha);
  const { entries, headers } = pageOf(latest, request);
  const url = `${repositoryUrls(request.urls, repository.fullName).url}/commits/${sha}`;
  return ok(
    {
      state: combinedState(latest),
      statuses: entries.map((status) => statusShape(status, repository, request.urls)),
      sha,
      total_count: latest.length,
      repository: minimalRepositoryShape(repository, request.urls),
      commit_url: url,
      url: `${url}/status`,
    },
    headers,
  );
}

/** A commit's files come in pages of 300, up to 3,000 (github-facts §1.6). The size of the largest patch is assumed. */
const commitFiles = { perPage: 300, listedMax: 3_000, patchBytesMax: 2 ** 20 };

/** Returns the commit with its files, or only its SHA with `Accept: application/vnd.github.sha`. */
export async function getCommit(request: OperationRequest): Promise<OperationAnswer> {
  const repository = repositoryOf(request);
  const sha = commitOf(request, parameter(request, "ref"));
  if (/application\/vnd\.github\.(v3\.)?sha/.test(request.headers["accept"] ?? "")) {
    return ok(sha, { "content-type": "application/vnd.github.sha; charset=utf-8" });
  }
  const { history } = repository;
  const all = history instanceof RecordedHistory ? history.diffs.get(sha) : await commitDiff(repository.git, sha);
  if (all === undefined) return ok(shapeOf(sha, repository, request));
  const { entries, headers } = pageOf(all.slice(0, commitFiles.listedMax), request, commitFiles.perPage);
  const files = entries.map((it) => fileShape(it, `${request.urls.web}/${repository.fullName}/blob/${sha}`));
  return ok({ ...shapeOf(sha, repository, request), files }, headers);
}

function fileShape({ status, path, formerPath, blob, isContentSame, hunks, additions, deletions }: PatchedFile, folder: string) {
  const url = `${folder}/${encodeURIComponent(path)}`;
  return {
    sha: isContentSame && status === "modified" ? null : blob,
    filename: path,
    status,
    additions,
    deletions,
    changes: additions + deletions,
    blob_url: url,
    raw_url: url,
    contents_url: url,
    ...(status === "renamed" && { previous_filename: formerPath }),
    ...(hunks !== "" && Buffer.byteLength(hunks) <= commitFiles.patchBytesMax && { patch: hunks.slice(0, -1) }),
  };
}

/** The most commits that a comparison lists without paging (github-facts §1.6). */
const commitsWithoutPagingMax = 250;

/**
 * Compares `base...head`, each a branch or a SHA. Throws 404 if a side does not exist or the two share no history. Changed files
 * are not modelled: page 1 has an empty list.
 */
export async function compareCommits(request: OperationRequest): Promise<OperationAnswer> {
  const repository = repositoryOf(request);
  const [baseName = "", headName = "", ...rest] = parameter(request, "basehead").split("...");
  const base = repository.resolve(baseName);
  const head = repository.resolve(headName);
  if (base === null || head === null || rest.length > 0) throw notFound();
  const { status, aheadBy, behindBy, mergeBase } = await repository.history.compare(base, head);
  if (mergeBase === null) throw new GitHubError(404, `No common ancestor between ${baseName} and ${headName}.`);
  const shas = aheadBy === 0 ? [] : await repository.history.range(base, head);
  const paged = request.query.has("per_page") || request.query.has("page");
  const { entries, headers } = paged ? pageOf(shas, request) : { entries: shas.slice(-commitsWithoutPagingMax), headers: {} };
  const { url, html_url: web } = repositoryUrls(request.urls, repository.fullName);
  const range = `compare/${baseName}...${headName}`;
  return ok(
    {
      url: `${url}/${range}`,
      html_url: `${web}/${range}`,
      permalink_url: `${web}/compare/${repository.owner.login}:${base.slice(0, 7)}...${repository.owner.login}:${head.slice(0, 7)}`,
      diff_url: `${web}/${range}.diff`,
      patch_url: `${web}/${range}.patch`,
      base_commit: shapeOf(base, repository, request),
      merge_base_commit: shapeOf(mergeBase, repository, request),
      status,
      ahead_by: aheadBy,
      behind_by: behindBy,
      total_commits: aheadBy,
      commits: entries.map((sha) => shapeOf(sha, repository, request)),
      ...(request.query.get("page") === null || request.query.get("page") === "1" ? { files: [] } : {}),
    },
    headers,
  );
}

function shapeOf(sha: string, repository: GitHubRepository, request: OperationRequest) {
  const commit = repository.history.lookup(sha);
  if (commit === null) throw notFound();
  return commitShape(commit, repository, request.urls);
}
