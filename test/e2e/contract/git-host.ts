import { PassThrough, Readable } from "node:stream";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startHttpFace } from "../../../simulator/faces/http-face.ts";
import { systemClock } from "../../../src/clock/system-clock.ts";
import { waitCommand } from "../../../src/commands/wait.ts";
import { listLandedPullRequests } from "../../../src/core/git/landing.ts";
import { GitReader } from "../../../src/hosts/git-reader.ts";
import type { GitHost, HostedRepository, HostStatus } from "../../../src/ports/git-host.ts";
import { landingsIn } from "../../support/samples/landings-text.ts";
import { connectedHosts, type HostUnderTest } from "./host-under-test.ts";

const { signal } = new AbortController();
const about = { gitRepo: { branch: "main", revision: "" }, priority: "outcome" } as const;
const nowhere = "0123456789".repeat(4);
const status = (state: HostStatus["state"], context = "fleet/a/shop (prod)"): HostStatus => ({
  state,
  context,
  description: `It is ${state}`,
  targetUrl: "https://example.com/a",
});

const developerAddresses = {
  github: "7+developer@users.noreply.github.com",
  gitlab: "7-developer@users.noreply.gitlab.example",
  gitea: "developer@example.com",
};

const all = async <Item>(items: AsyncIterable<Item>) => (await Readable.from(items).toArray()) as Item[];

/** What every git host must do behind ports/git-host.ts. The tests share one repository, and run in order. */
export function gitHostContract(start: () => Promise<HostUnderTest>): void {
  let server: HostUnderTest;
  let hosts: Awaited<ReturnType<typeof connectedHosts>>;
  let hosted: HostedRepository;
  let reader: GitReader;
  let first: string;
  beforeAll(async () => {
    [server, hosts] = [await start(), await connectedHosts()];
    hosted = await hosts.as(server).open(server.repository, signal);
    reader = new GitReader({ getHost: () => hosts.as(server), clock: systemClock });
    first = head();
  });
  afterAll(async () => Promise.all([server?.close(), hosts?.close()]));

  const head = () => server.git.head("main")!;
  const commit = (name: string, options = {}) => server.git.commit({ [name]: name }, { message: `${name}\n\nWhy.`, ...options });
  const inRange = (base: string) =>
    reader.pullRequests({ repository: server.repository, base, head: head(), branch: "main" }, signal);
  const write = (it: HostedRepository, sha = first) => it.statuses.write(sha, status("success", "probe"), about);
  const failure = (host: GitHost, work: (it: HostedRepository) => Promise<unknown> = write, repository = server.repository) =>
    host
      .open(repository, signal)
      .then(work)
      .then(
        () => null,
        (error: unknown) => host.classifyError(error, 0),
      );

  test("a repository is private only while strangers cannot read it", async () => {
    expect(await hosted.isPrivate()).toBe(true);
    for (const visibility of ["internal", "public", "private"] as const) {
      await server.setVisibility(visibility);
      expect(await hosted.isPrivate(), visibility).toBe(visibility === "private");
    }
  });

  test("a pushed commit has the login of its author, if the host knows the address", async () => {
    const authorEmail = developerAddresses[server.name];
    const known = await commit("known", { branch: "authors", parents: [first], authorEmail });
    const unknown = await commit("unknown", { branch: "authors", authorEmail: "developer@elsewhere.example" });
    await server.push();
    const found = await hosted.git.describe(await hosted.git.range(first, unknown), "authors");
    expect(Object.fromEntries(found.map((it) => [it.sha, it.login]))).toStrictEqual({
      [known]: "developer",
      [unknown]: undefined,
    });
  });

  test("relations are git's, and unrelated histories are diverged", async () => {
    const second = await commit("second");
    const side = await commit("side", { branch: "release/1#2", parents: [first] });
    const unrelated = await commit("unrelated", { branch: "unrelated" });
    await server.push();
    const pairs = [
      [first, first],
      [first, second],
      [second, first],
      [second, side],
      [second, unrelated],
    ] as const;
    const found = await Promise.all(pairs.map(([base, to]) => hosted.git.relation(base, to)));
    expect(found.map((it) => it.relation)).toEqual(["same", "ahead", "behind", "diverged", "diverged"]);
    expect(await hosted.git.branchHead("release/1#2")).toBe(side);
    expect(await hosted.git.defaultBranch()).toBe("main");
  });

  test("an unknown commit or branch is neither an outage nor a missing repository", async () => {
    const { repository } = server;
    const answers = [
      await reader.relation({ repository, base: first, head: nowhere }, signal),
      await reader.relation({ repository, base: nowhere, head: first }, signal),
      await reader.branchHead({ repository, branch: "release" }, signal),
      await inRange(nowhere),
    ];
    expect(answers).toEqual(answers.map(() => ({ kind: "commitNotKnown" })));
    expect(await failure(hosts.as(server), (it) => write(it, nowhere))).toMatchObject({ kind: "refused", only: "unknownCommit" });
    expect(await hosted.git.describe([{ sha: nowhere, parents: [] }], "")).toEqual([]);
  });

  test("a range of several pages has every commit with its message, oldest first", async () => {
    const shas = [first];
    for (let count = 0; count < 101; count += 1) shas.push(await commit("long", { branch: "long", parents: shas.slice(-1) }));
    await server.push();
    const range = await hosted.git.range(first, shas.at(-1)!);
    expect(range.map((it) => [it.sha, it.parents, it.message.trim()])).toEqual(
      shas.slice(1).map((it, index) => [it, [shas[index]], "long\n\nWhy."]),
    );
  });

  test.each(["merge", "squash", "rebase"] as const)("a pull request is open, then found once after a %s", async (method) => {
    await commit(`${method}-1`, { branch: method, parents: [head()] });
    const headSha = await commit(`${method}-2`, { branch: method });
    const base = await commit(`before-${method}`);
    const number = await server.openPullRequest(method, "Change");
    expect(await hosted.git.openPullRequests(method)).toMatchObject([{ number, headSha }]);
    expect(await hosted.git.openPullRequests("long")).toEqual([]);
    expect(await hosted.git.describe([{ sha: headSha, parents: [] }], "")).toMatchObject([
      { pullRequest: null, parents: server.git.lookup(headSha)?.parents },
    ]);
    const mergeCommit = await server.merge(number, method);
    for (const from of [base, ""])
      expect(listLandedPullRequests(landingsIn(await inRange(from)))).toMatchObject([
        { number, mergeCommit, title: "Change", author: "developer" },
      ]);
    expect(await hosted.git.openPullRequests(method)).toEqual([]);
  });

  test("pull requests come in the order of their merges", async () => {
    expect(listLandedPullRequests(landingsIn(await inRange(first))).map((it) => it.number)).toEqual([1, 2, 3]);
  });

  test("any state can follow any other, and the newest is read back", async () => {
    expect(await hosted.statuses.find(first, status("pending").context)).toBeNull();
    for (const state of ["pending", "pending", "failure", "success", "pending", "error", "success"] as const) {
      const before = await hosted.statuses.newestId(first, status(state).context);
      const id = await hosted.statuses.write(first, status(state), about);
      expect(id).toBeGreaterThanOrEqual(Math.max(before, 1));
      expect(await hosted.statuses.newestId(first, status(state).context)).toBe(id);
      expect(await hosted.statuses.find(first, status(state).context)).toEqual(status(state));
    }
  });

  test("the history of a context has the replaced statuses and their links, newest first", async () => {
    const statuses = (["failure", "error", "pending"] as const).map((state) => ({
      ...status(state, "history"),
      targetUrl: `https://example.com/a#:~:${state}`,
    }));
    for (const it of statuses) await hosted.statuses.write(first, it, about);
    const history = await all(hosted.statuses.history(first, "history"));
    expect(history.map((it) => it.status)).toEqual(statuses.toReversed());
  });

  test("statuses of one commit can be written at once, and are read over all pages", async () => {
    const contexts = Array.from({ length: 102 }, (_, index) => `other/${index}`);
    for (let at = 0; at < contexts.length; at += 3)
      await Promise.all(contexts.slice(at, at + 3).map((it) => hosted.statuses.write(head(), status("success", it), about)));
    expect((await all(hosted.statuses.list(head()))).map((it) => it.context).sort()).toEqual(contexts.sort());
  });

  test("a comment is kept as it was written, edited in place, and told from another user's", async () => {
    const { comments } = hosted;
    const comment = (text: string) => ({ pullRequest: 1, body: comments.sanitizeBody(text), priority: "outcome" }) as const;
    await (
      await hosts.as(server, { token: server.tokens.developer }).open(server.repository, signal)
    ).comments.create(comment("Mine"));
    const id = (await comments.create(comment("One")))!;
    const edited = comment("<!-- marker -->\n/close\n\r/label ~x\n````\n```\n/CLOSE\n````\nGrüße ✅");
    await comments.edit(id, edited);
    expect(await all(comments.listOwn(1))).toMatchObject([{ id, body: edited.body }]);
    expect(await failure(hosts.as(server), (it) => it.comments.edit(id + 1_000, edited))).toMatchObject({ status: 404 });
  });

  test("wait follows a status, also that of a newer commit, with a token that only reads", async () => {
    const { name, apiUrl, repository, tokens } = server;
    const [skipped, newer] = [await commit("skipped"), await commit("newer")];
    await server.push();
    const env =
      name === "github"
        ? { GITHUB_API_URL: apiUrl, GITHUB_TOKEN: tokens.reader }
        : { GIT_HOST: name, GIT_HOST_API_URL: apiUrl, GIT_HOST_TOKEN: tokens.reader };
    const waited = async (sha: string) => {
      const output = new PassThrough();
      const args = [
        "--repository",
        `${repository.owner}/${repository.name}`,
        "--commit",
        sha,
        "--context",
        "w",
        "--timeout",
        "1s",
      ];
      return `${await waitCommand({ args, env, stdin: new PassThrough(), stdout: output, stderr: output })} ${String(output.read())}`;
    };
    await hosted.statuses.write(newer, status("failure", "w"), about);
    expect(await waited(newer)).toBe("1 failure  It is failure\n");
    await hosted.statuses.write(newer, status("success", "w"), about);
    expect(await waited(skipped)).toMatch(/^0 success .* which contains this commit/);
  });

  test("a wrong token, a missing right and a missing repository are refused with a remedy", async () => {
    const refused = (code: number, remedy: RegExp) => ({
      kind: "refused",
      status: code,
      reason: expect.stringMatching(remedy) as string,
    });
    const wrong = await failure(hosts.as(server, { token: "hush-hush" }));
    expect(wrong).toEqual(refused(401, /Check .*token/));
    expect(wrong?.reason).not.toContain("hush");
    expect(await failure(hosts.as(server, { token: server.tokens.reader }))).toEqual(refused(403, /Grant|Give/));
    expect(await failure(hosts.as(server), write, { ...server.repository, name: "none" })).toEqual(
      refused(404, /repository exists/),
    );
  });

  test("a client of another kind of host says what it expected", async () => {
    const name = server.name === "gitea" ? "gitlab" : "gitea";
    const found = await failure(hosts.as({ ...server, name }));
    expect(found?.reason).toMatch(new RegExp(`Check .* is a ${name}`, "i"));
  });

  test("a repository of another host is not written to, unless that is the server's SSH host", async () => {
    const elsewhere = { ...server.repository, host: "ssh.example.test" };
    expect(await failure(hosts.as(server), write, elsewhere)).toMatchObject({ kind: "noAccess", code: "NotInstalled" });
    expect(await failure(hosts.as(server, { sshHost: elsewhere.host }), write, elsewhere)).toBeNull();
  });

  test("a redirect to another server is not followed, a limit is obeyed, and a closed port got nothing", async () => {
    let code = 307;
    const other = await startHttpFace(async (request, response) => {
      response.writeHead(code, { location: new URL(server.apiUrl).origin + request.url, "retry-after": "70" }).end();
    });
    const as = (token: string) => hosts.as(server, { apiUrl: other.url + new URL(server.apiUrl).pathname, token });
    expect(await failure(as(server.tokens.signalman))).toMatchObject({ kind: "refused", status: 421 });
    code = 429;
    expect(await failure(as("limited"))).toMatchObject({ kind: "limited", untilMs: 70_000 });
    await other.close();
    await expect.poll(() => failure(as("late"))).toMatchObject({ kind: "lost", mayHaveArrived: false });
  });

  test("a renamed repository takes writes under its former name, at the second try at the latest", async () => {
    await server.rename();
    const again = (it: HostedRepository) => it.statuses.write(first, status("failure"), about);
    expect((await failure(hosts.as(server), again))?.kind).not.toBe("refused");
    expect(await failure(hosts.as(server), again)).toBeNull();
    expect(await hosted.statuses.find(first, status("failure").context)).toEqual(status("failure"));
  });
}
