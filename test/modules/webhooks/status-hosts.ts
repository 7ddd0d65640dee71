import { z } from "zod";
import type { HttpRequest, HttpResponse } from "../../../src/http/request.ts";

// Fakes of the status APIs of Azure DevOps and Bitbucket, based on the vendors' API descriptions and the limits that other
// clients have hit. They have not been verified against a real server.

export const credentials = { username: "deploy@example.com", token: "hunter2-hunter2" };
const basic = `Basic ${btoa(`${credentials.username}:${credentials.token}`)}`;

interface Status {
  /** A later status with the same key replaces this one. */
  readonly key: string;
  readonly name: string;
  readonly state: string;
  readonly description: string;
}

interface StatusApi {
  /** Its groups are the project, the repository and the commit. */
  readonly url: RegExp;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: z.ZodType<Status>;
  readonly accepted: HttpResponse;
  readonly unauthorized: HttpResponse;
}

const answer = (status: number, body = "", headers = {}): HttpResponse => ({ status, headers, body });
const build = (keyMax: number, states: readonly string[]) =>
  z.strictObject({
    key: z.string().min(1).max(keyMax),
    name: z.string().max(255),
    state: z.enum(states),
    description: z.string().max(255),
    url: z.url().max(450),
  });

export const statusApis = {
  "azure-devops": {
    url: /^https:\/\/dev\.azure\.com\/acme\/([^/ ]+)\/_apis\/git\/repositories\/([^/ ]+)\/commits\/(\w{40})\/statuses\?api-version=7\.1$/,
    headers: { authorization: basic },
    body: z
      .strictObject({
        state: z.enum(["pending", "succeeded", "failed", "error", "notApplicable"]),
        description: z.string(),
        context: z.strictObject({ genre: z.string(), name: z.string().min(1) }),
      })
      .transform(({ context: { genre, name }, ...rest }) => ({ ...rest, key: `${genre}/${name}`, name: `${genre}/${name}` })),
    accepted: answer(201, "{}"),
    unauthorized: answer(203, "<!DOCTYPE html><title>Sign In</title>", { "content-type": "text/html; charset=utf-8" }),
  },
  "bitbucket-cloud": {
    url: /^https:\/\/api\.bitbucket\.org\/2\.0\/repositories\/([^/]+)\/([^/]+)\/commit\/(\w{40})\/statuses\/build$/,
    headers: { authorization: basic },
    body: build(40, ["INPROGRESS", "SUCCESSFUL", "FAILED", "STOPPED"]),
    accepted: answer(201, "{}"),
    unauthorized: answer(401),
  },
  "bitbucket-data-center": {
    url: /^https:\/\/bitbucket\.example\.com\/rest\/api\/latest\/projects\/([^/]+)\/repos\/([^/]+)\/commits\/(\w{40})\/builds$/,
    headers: { authorization: `Bearer ${credentials.token}`, "x-atlassian-token": "no-check" },
    body: build(255, ["INPROGRESS", "SUCCESSFUL", "FAILED", "CANCELLED", "UNKNOWN"]),
    accepted: answer(204),
    unauthorized: answer(401),
  },
} satisfies Record<string, StatusApi>;

/** A host with one repository, `PROJECT/NAME`. */
export class StatusHost {
  /** The latest status of each key, by commit. */
  readonly statuses = new Map<string, Map<string, Status>>();
  /** Commits that a force-push has removed. */
  readonly gone = new Set<string>();
  readonly #api: StatusApi;
  readonly #repository: string;

  constructor(api: StatusApi, repository: string) {
    this.#api = api;
    this.#repository = repository;
  }

  answer({ method, url, headers, body }: HttpRequest): HttpResponse {
    const api = this.#api;
    const sent = new Headers(headers);
    if (Object.entries(api.headers).some(([name, value]) => sent.get(name) !== value)) return api.unauthorized;
    const [, project, name, commit = ""] = api.url.exec(url) ?? [];
    if (decodeURIComponent(`${project}/${name}`) !== this.#repository || this.gone.has(commit)) return answer(404);
    if (method !== "POST") return answer(405);
    if (sent.get("content-type") !== "application/json") return answer(415);
    const status = api.body.safeParse(JSON.parse(body)).data;
    if (status === undefined) return answer(400);
    this.statuses.set(commit, new Map(this.statuses.get(commit)).set(status.key, status));
    return api.accepted;
  }
}
