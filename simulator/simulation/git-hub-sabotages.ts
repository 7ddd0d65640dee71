import type { Octokit } from "@octokit/rest";
import type { Head } from "../../src/core/delivery/stream/head.ts";
import type { CoreState } from "../../src/core/state/core-state.ts";
import type { DestinationIo } from "../../src/destinations/destination.ts";
import { eachTurn, type Sabotage, sabotage } from "./sabotage.ts";
import { botLogin } from "./simulated-git-hub.ts";
import { newOctokit } from "./simulated-octokit.ts";

const rolledBack = /Rolled back to/;
const replaced = /^(Deployed with|.* contains this)/;

/** Sabotages between a destination and GitHub. */
export const gitHubSabotages: Readonly<Record<string, Sabotage>> = {
  "status-not-asked": sabotage("GitHub is not asked which status it shows before one is written again", {
    io: (io) => ({ ...io, github: listing(io.github, /\/status$/, () => []) }),
  }),
  "rate-limits-forgotten": sabotage("what GitHub says of its rate limits is remembered by nobody but who was told", {
    rates: () => ({ learn: () => {}, refusal: () => null }),
  }),
  "asked-too-soon": sabotage("after an attempt of unknown result GitHub is asked after a second", {
    clock: (clock, state) => ({
      ...eachTurn(clock, state, askSoon),
      // Else there is no turn in which it could ask.
      wakeAt: (atMs, wake) => clock.wakeAt(unsettled(state).length > 0 ? Math.min(atMs, clock.now() + 1_000) : atMs, wake),
    }),
    // The slot's memory also delays the request, so switch that off too.
    io: (io) => ({
      ...io,
      inSlot: async (slot, work) => await io.inSlot(slot, async (memory) => await work({ ...memory, settledMs: () => 0 })),
    }),
  }),
  "slots-forgotten": sabotage("what was written into a slot is not remembered, and not asked for", {
    io: (io) => ({
      ...io,
      inSlot: async (slot, work) =>
        await io.inSlot(slot, async (memory) => await work({ ...memory, get: () => null, set: () => {} })),
      github: listing(io.github, /\/status$/, () => []),
    }),
  }),
  "marker-only": sabotage("a comment is found by its marker, whoever wrote it", {
    io: (io) => ({
      ...io,
      github: listing(io.github, /\/comments$/, (entries) =>
        entries.map((it) => ({ ...(it as object), user: { login: botLogin } })),
      ),
    }),
  }),
  "page-1-only": sabotage("a comment is looked for on the first page alone", {
    io: (io) => ({
      ...io,
      github: listing(io.github, /\/comments$/, (entries, page) => (page > 1 ? [] : entries)),
    }),
  }),
  "comment-written-again": sabotage("a comment is written again though it says the same", {
    io: (io) => ({ ...io, github: repeating(io.github, /\/issues\/comments\//) }),
  }),
  "replaced-left-pending": sabotage("what became of a commit that was replaced is not written", {
    io: (io) => ({
      ...io,
      github: swallowing(io.github, ({ description }) => replaced.test(typeof description === "string" ? description : "")),
    }),
  }),
  "pull-requests-not-rolled-back": sabotage("that a pull request was rolled back is said to be written, and is not", {
    io: (io, { message: { pullRequests } }) => ({
      ...io,
      github: swallowing(io.github, ({ description, body, sha }) => {
        const isHead = pullRequests.some(({ headSha }) => headSha === sha);
        return isHead ? rolledBack.test(String(description)) : rolledBack.test(String(body));
      }),
    }),
  }),
  "deployments-not-asked": sabotage("GitHub is not asked which deployments there are before one is made", {
    io: (io) => ({ ...io, github: listing(io.github, /\/deployments$/, () => []) }),
  }),
  "former-deployment-kept": sabotage("what became of a former deployment is not written", {
    io: (io) => ({
      ...io,
      github: swallowing(io.github, (request) => request["state"] === "inactive" && "deployment_id" in request),
    }),
  }),
  "check-run-left-pending": sabotage("what became of a check run is not written", {
    io: (io) => ({
      ...io,
      github: swallowing(io.github, (request) => "check_run_id" in request),
    }),
  }),
};

/** Those whose attempt of unknown result is to be asked for. What GitHub refused has another pause, and another checker. */
function unsettled({ delivery }: CoreState): readonly Head[] {
  return [...delivery.streams.values()].flatMap(({ head, lastError }) =>
    head.verify && head.phase !== "sending" && head.phase !== "parked" && !lastError.startsWith("GitHub 4") ? [head] : [],
  );
}

function askSoon(state: CoreState): void {
  for (const head of unsettled(state)) head.notBeforeMs = Math.min(head.notBeforeMs, head.leftMs + 1_000);
}

type GitHub = DestinationIo["github"];

/** Changes what lists show. */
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

/** Answers matching writes with success, but does not perform them. */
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
  return async (...where) => {
    await github(...where);
    const octokit = newOctokit();
    change(octokit);
    return octokit;
  };
}
