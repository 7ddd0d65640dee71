import { describe, expect, test } from "vitest";
import { applyFollowUpPath } from "../../../src/core/message/webhook/webhook-follow-up.ts";
import type { WebhookSpec } from "../../../src/core/notification/schema/webhook-schema.ts";
import { HttpError } from "../../../src/http/http-error.ts";
import { sampleRollout } from "../../support/samples/rollout.ts";
import { json, ThreadUnderTest } from "./thread-under-test.ts";

const edit = { method: "PATCH", path: "{{remembered.id}}" } as const;
const reply = { when: "rollout.failure != null", path: "/replies", body: '{"to": "{{remembered.id}}"}' };
const chat: WebhookSpec = {
  url: "https://chat.example.com/posts",
  auth: { bearer: { secretRef: { name: "chat", key: "token" } } },
  remember: { id: "answer.id" },
  followUp: { requests: [edit, reply] },
};
const issue: WebhookSpec = { ...chat, followUp: { per: "failure", requests: [edit] } };
const timedOut = () => new HttpError("TimedOut", { message: "timed out", mayHaveArrived: true });

/** A thread with the id 1, about the commit a. */
async function begun(written = chat): Promise<ThreadUnderTest> {
  const it = new ThreadUnderTest(written);
  expect(await it.look("a", "deploying")).toEqual(["POST /posts"]);
  return it;
}

describe("a compressed response", () => {
  const compressed = { status: 200, headers: {}, body: "", unreadableReason: "it is in Brotli" };

  test("to a first request delivers the message once, and starts no thread", async () => {
    const it = new ThreadUnderTest(chat);
    it.answers.push(compressed);
    expect(await it.look("a", "deploying")).toEqual(["POST /posts"]);
    expect(it.outcomes).toEqual([{ kind: "delivered", remark: "no follow-up is possible: it is in Brotli" }]);
  });

  test("to a follow-up keeps the thread, and the later requests are sent", async () => {
    const it = await begun({ ...chat, deliveredWhen: "answer.id > 0" });
    it.answers.push(compressed);
    expect(await it.look("a", "failed")).toEqual(["PATCH /posts/1", "POST /replies"]);
    expect(it.outcomes.at(-1)).toMatchObject({ kind: "delivered", remark: expect.stringContaining("Brotli") as string });
    expect(await it.look("a", "ready")).toEqual(["PATCH /posts/1"]);
  });
});

describe("per commit", () => {
  test("later messages follow up, each request with the credentials and its own id; the next commit starts a thread", async () => {
    const it = await begun();
    expect(await it.look("a", "failed")).toEqual(["PATCH /posts/1", "POST /replies"]);
    expect(await it.look("a", "ready")).toEqual(["PATCH /posts/1"]);
    expect(await it.look("b", "deploying")).toEqual(["POST /posts"]);
    expect(await it.look("b", "ready")).toEqual(["PATCH /posts/5"]);
    expect(it.requests.slice(1, 3).map(({ body }) => JSON.parse(body) as unknown)).toMatchObject([
      { type: "GitRepoFailed" },
      { to: "1" },
    ]);
    expect(new Set(it.requests.map(({ headers }) => headers["webhook-id"])).size).toBe(6);
    expect(new Set(it.requests.map(({ headers }) => headers["authorization"]))).toEqual(new Set(["Bearer hunter2-hunter2"]));
  });

  test("if a commit is replaced before its outcome, the next commit takes over its message", async () => {
    const it = await begun();
    expect([await it.look("b", "deploying"), await it.look("b", "ready")]).toEqual([["PATCH /posts/1"], ["PATCH /posts/1"]]);
  });

  test("after a crash right after the response, the same message is continued", async () => {
    const it = await begun();
    it.player.crash();
    expect(await it.look("a", "ready")).toEqual(["PATCH /posts/1"]);
  });

  test("a crash between the post and its response repeats the post, with the same id", async () => {
    const it = new ThreadUnderTest(chat);
    for (const send of it.player.look(sampleRollout("a", "deploying"))) await it.apply(send);
    it.player.crash();
    expect([await it.look("a", "deploying"), await it.look("a", "ready")]).toEqual([["POST /posts"], ["PATCH /posts/2"]]);
    expect(it.requests[1]?.headers["webhook-id"]).toBe(it.requests[0]?.headers["webhook-id"]);
  });

  test("the stored values are never sent to another URL, and are kept if the body changes", async () => {
    const it = await begun();
    it.configure({ ...chat, format: "template", body: "{}" });
    expect(await it.look("a", "ready")).toEqual(["PATCH /posts/1"]);
    it.configure({ ...chat, url: "https://other.example.com/posts" });
    expect(await it.look("a", "failed")).toEqual(["POST https://other.example.com/posts"]);
  });
});

describe("a follow-up that is rejected", () => {
  test.each([
    [json(301), undefined],
    [json(404), undefined],
    [json(410), undefined],
    [json(200, { error: "gone" }), "answer.error == 'gone'"],
    [json(403), "status == 403"],
  ])("with %j starts a new message, if lostWhen is %s", async (answer, lostWhen) => {
    const it = await begun({ ...chat, deliveredWhen: "has(answer.id)", followUp: { lostWhen, requests: [edit, reply] } });
    it.answers.push(answer);
    expect([await it.look("a", "failed"), await it.look("a", "ready")]).toEqual([
      ["PATCH /posts/1", "POST /posts"],
      ["PATCH /posts/3"],
    ]);
  });

  test("for another reason is parked, and names its request", async () => {
    const it = await begun();
    it.answers.push(json(200), json(401));
    expect(await it.look("a", "failed")).toHaveLength(2);
    expect(it.outcomes.at(-1)).toMatchObject({
      code: "Unauthorized",
      reason: expect.stringMatching(/^webhook.followUp.requests\[1\]: /) as string,
    });
  });

  test("temporarily is retried, together with the requests before it", async () => {
    const it = await begun();
    it.answers.push(json(200), json(503));
    expect(await it.look("a", "failed")).toEqual(await it.look("a", "failed"));
    expect(it.outcomes.map(({ kind }) => kind)).toEqual(["delivered", "retry", "delivered"]);
  });
});

describe("the next edit waits a minute for one that may still arrive", () => {
  async function waitsOneMinute(it: ThreadUnderTest): Promise<void> {
    it.player.wait(-1_000);
    expect(await it.look("a", "ready")).toEqual([]);
    it.player.wait(1_000);
    expect(await it.perform(it.player.save())).toEqual(["PATCH /posts/1"]);
  }

  test.each([timedOut(), json(504)])("after %j", async (answer) => {
    const it = await begun();
    it.answers.push(answer);
    await it.look("a", "failed");
    await waitsOneMinute(it);
  });

  test("after a crash", async () => {
    const it = await begun();
    expect(it.player.look(sampleRollout("a", "failed"))).toHaveLength(1);
    it.player.crash();
    await waitsOneMinute(it);
  });
});

describe("per failure", () => {
  test("only a failure starts a thread, messages follow up until recovery, and the next failure starts a new one", async () => {
    const it = new ThreadUnderTest(issue);
    expect([await it.look("a", "deploying"), await it.look("a", "ready")]).toEqual([[], []]);
    expect(await it.look("b", "failed")).toEqual(["POST /posts"]);
    it.player.crash();
    for (const phase of ["deploying", "failed", "ready"] as const) expect(await it.look("c", phase)).toEqual(["PATCH /posts/1"]);
    expect(await it.look("d", "failed")).toEqual(["POST /posts"]);
  });

  test("a recovery does not open a replacement for a lost issue, and reports this", async () => {
    const it = new ThreadUnderTest(issue);
    await it.look("a", "failed");
    it.answers.push(json(404));
    expect(await it.look("a", "ready")).toEqual(["PATCH /posts/1"]);
    expect(it.outcomes.at(-1)).toEqual({ kind: "delivered", remark: expect.stringContaining("no longer has") as string });
  });

  test.each(["after", "before"])(
    "an unreported recovery %s the failure's response arrives still closes the thread",
    async (when) => {
      const it = new ThreadUnderTest(issue, { events: new Set(["GitRepoFailed"]) });
      const sends = it.player.look(sampleRollout("a", "failed"));
      if (when === "after") await it.perform(sends);
      await it.look("b", "ready");
      if (when === "before") await it.perform(sends);
      expect(await it.look("c", "failed")).toEqual(["POST /posts"]);
    },
  );
});

describe("a response is untrusted", () => {
  test.each(["@evil.example.com", "//evil.example.com/x", "../../admin?a=b#c", '", "admin": "true', "{{commit}}"])(
    "%s stays one segment of the path and one string of the body",
    async (id) => {
      const it = new ThreadUnderTest(chat);
      it.answers.push(json(200, { id }));
      await it.look("a", "deploying");
      expect(await it.look("a", "failed")).toEqual([`PATCH /posts/${encodeURIComponent(id)}`, "POST /replies"]);
      expect(JSON.parse(it.requests[2]?.body ?? "")).toEqual({ to: id });
    },
  );

  test.each([
    ['{"ok": true}', "is not in the response"],
    ["<html>", "is not in the response"],
    ["", "is missing, because the response has no body"],
    ['{"id": ".."}', "is empty or contains only dots"],
    ['{"id": {"a": 1}}', "is not a string or an integer"],
    ['{"id": null}', "is not a string or an integer"],
    ['{"id": 1234567890123456789}', "is a number too large to be read exactly"],
    [`{"id": "${"x".repeat(201)}"}`, "has more than 200 characters"],
    [String.raw`{"id": "a\u001b[2J"}`, "contains non-printable characters"],
    ['{"id": "Bearer hunter2-hunter2"}', "contains a value from a Secret, which is never stored"],
  ])("%s is not stored, and the message is not repeated", async (body, fault) => {
    const it = new ThreadUnderTest(chat);
    it.answers.push({ status: 200, headers: {}, body });
    await it.look("a", "deploying");
    expect(it.outcomes).toEqual([
      { kind: "delivered", remark: `no follow-up is possible: webhook.remember.id (answer.id) ${fault}` },
    ]);
    expect(await it.look("a", "ready")).toEqual(["POST /posts"]);
  });
});

test.each([
  ["https://h/hooks/1/token?wait=true", "messages/7", "https://h/hooks/1/token/messages/7?wait=true"],
  ["https://h/posts/?a=1", "7?b=2", "https://h/posts/7?a=1&b=2"],
  ["https://h/posts", "?thread=7", "https://h/posts?thread=7"],
  ["https://h:8443/api/post?a=1", "/api/update", "https://h:8443/api/update"],
  ["https://h", "@other", "https://h/@other"],
  ["https://h?a=1", ".other", "https://h/.other?a=1"],
])("%s with the path %s is %s", (url, path, whole) => {
  expect(applyFollowUpPath(url, path)).toBe(whole);
});
