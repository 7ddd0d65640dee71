import type { Octokit } from "@octokit/rest";
import type { CoreState } from "../../src/core/state/core-state.ts";
import type { DestinationIo } from "../../src/destinations/destination.ts";
import { eachTurn, type Sabotage, sabotage } from "./sabotage.ts";
import { botLogin } from "./simulated-github.ts";
import { newOctokit } from "./simulated-octokit.ts";
import { createGitHubHost } from "../../src/hosts/github/github-host.ts";
import { changeStream } from "../../src/core/delivery/stream/change.ts";
import type { StreamState } from "../../src/core/delivery/stream/stream.ts";

const rolledBack = /Rolled back to|was rolled back/;
const replaced = /^(Deployed with|.* contains this)/;

/** Sabotages between a destination and GitHub. */
export const gitHubSabotages: Readonly<Record<string, Sabotage>> = {
  "status-not-asked": sabotage("GitHub is not asked which status it shows before one is written again", {
    io: (io) => ({ ...io, host: listing(io.host, /\/status(?:es)?$/, () => []) }),
  }),
  "rate-limits-forgotten": sabotage("GitHub's rate limits are not remembered for other requests", {
    rates: () => ({ update: () => {}, check: () => null }),
  }),
  "asked-too-soon": sabotage("an attempt of unknown result is verified on GitHub after only a second", {
    clock: (clock, state) => ({
      ...eachTurn(clock, state, askSoon),
      // Wake the engine early. Otherwise it has no turn in which to send the request.
      wakeAt: (atMs, wake) => clock.wakeAt(unsettled(state).length > 0 ? Math.min(atMs, clock.now() + 1_000) : atMs, wake),
    }),
    // The slot's memory also delays the request, so switch that off too.
    io: (io) => ({
      ...io,
      withSlot: async (slot, work) => await io.withSlot(slot, async (memory) => await work({ ...memory, settledMs: () => 0 })),
    }),
  }),
  "slots-forgotten": sabotage("a slot's last write is neither remembered nor read from GitHub", {
    io: (io) => ({
      ...io,
      withSlot: async (slot, work) =>
        await io.withSlot(slot, async (memory) => await work({ ...memory, get: () => null, set: () => {} })),
      host: listing(io.host, /\/status(?:es)?$/, () => []),
    }),
  }),
  "marker-only": sabotage("a comment is found by its marker, whoever wrote it", {
    io: (io) => ({
      ...io,
      host: listing(io.host, /\/comments$/, (entries) => entries.map((it) => ({ ...(it as object), user: { login: botLogin } }))),
    }),
  }),
  "page-1-only": sabotage("only the first page of comments is searched", {
    io: (io) => ({
      ...io,
      host: listing(io.host, /\/comments$/, (entries, page) => (page > 1 ? [] : entries)),
    }),
  }),
  "comment-written-again": sabotage("an unchanged comment is written again", {
    io: (io) => ({ ...io, host: repeating(io.host, /\/issues\/comments\//) }),
  }),
  "replaced-left-pending": sabotage("the final status of a replaced commit is not written", {
    io: (io) => ({
      ...io,
      host: swallowing(io.host, ({ description }) => replaced.test(typeof description === "string" ? description : "")),
    }),
  }),
  "pull-requests-not-rolled-back": sabotage("the write of a pull request's rollback is silently dropped", {
    io: (io, { message: { pullRequests } }) => ({
      ...io,
      host: swallowing(io.host, ({ description, body, sha }) => {
        const isHead = pullRequests.some(({ headSha }) => headSha === sha);
        return isHead ? rolledBack.test(String(description)) : rolledBack.test(String(body));
      }),
    }),
  }),
  "deployments-not-asked": sabotage("existing deployments are not listed before one is created", {
    io: (io) => ({ ...io, host: listing(io.host, /\/deployments$/, () => []) }),
  }),
  "former-deployment-kept": sabotage("a former deployment is not marked inactive", {
    io: (io) => ({
      ...io,
      host: swallowing(io.host, (request) => request["state"] === "inactive" && "deployment_id" in request),
    }),
  }),
  "check-run-left-pending": sabotage("a check run is never updated", {
    io: (io) => ({
      ...io,
      host: swallowing(io.host, (request) => "check_run_id" in request),
    }),
  }),
};

/** The streams that must verify an attempt whose result is unknown. Rejected requests have their own retry delay and checker. */
function unsettled({ delivery }: CoreState): readonly StreamState[] {
  return [...delivery.streams.values()].filter(
    ({ head, lastError }) =>
      head.verify && head.phase !== "sending" && head.phase !== "parked" && !lastError.startsWith("GitHub 4"),
  );
}

function askSoon(state: CoreState): void {
  for (const stream of unsettled(state)) {
    const { head } = stream;
    changeStream(stream, { head: { ...head, notBeforeMs: Math.min(head.notBeforeMs, head.sentMs + 1_000) } });
  }
}

type GitHub = DestinationIo["host"];

/** Changes the entries in list responses. */
function listing(github: GitHub, path: RegExp, change: (entries: unknown[], page: number) => unknown[]): GitHub {
  return changed(github, ({ hook }) =>
    hook.wrap("request", async (request, options) => {
      const response = await request(options);
      if (options.method !== "GET" || !path.test(options.url)) return response;
      const data = response.data as unknown[] | { statuses: unknown[] };
      const page = Number(options["page"] ?? 1);
      return { ...response, data: Array.isArray(data) ? change(data, page) : { statuses: change(data.statuses, page) } };
    }),
  );
}

/** Sends every write to `path` twice. */
function repeating(github: GitHub, path: RegExp): GitHub {
  return changed(github, ({ hook }) =>
    hook.wrap("request", async (request, options) => {
      const response = await request(options);
      return options.method !== "GET" && path.test(options.url) ? await request(options) : response;
    }),
  );
}

/** Responds to matching writes with success, but does not perform them. */
function swallowing(github: GitHub, isMeant: (request: Readonly<Record<string, unknown>>) => boolean): GitHub {
  return changed(github, ({ hook }) =>
    hook.wrap("request", async (request, options) => {
      if (options.method === "GET" || !isMeant(options)) return await request(options);
      return { status: 201, url: "", headers: {}, data: {} } as Awaited<ReturnType<typeof request>>;
    }),
  );
}

/** After the access check, gives the caller its own changed client, so that the shared client stays unchanged. */
function changed(github: GitHub, change: (octokit: Octokit) => void): GitHub {
  const forRepository = async (...where: Parameters<GitHub["open"]>) => {
    await github.open(...where);
    const octokit = newOctokit();
    change(octokit);
    return octokit;
  };
  return createGitHubHost(async () => ({ forRepository, botLogin: async () => botLogin }));
}
