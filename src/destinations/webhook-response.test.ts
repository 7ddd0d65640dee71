import { describe, expect, test } from "vitest";
import { outcomeOf, token } from "../../test/modules/webhooks/webhook-under-test.ts";
import type { HttpResponse } from "../http/request.ts";
import { maskKnownSecrets } from "./mask-secrets.ts";

const deliveredWhen = "answer.ok";
const answer = (body: unknown, more: Partial<HttpResponse> = {}): HttpResponse => {
  return { status: 200, headers: {}, body: typeof body === "string" ? body : JSON.stringify(body), ...more };
};
const refused = (reason: string, condition = deliveredWhen) => ({
  kind: "park",
  code: "Refused",
  reason: `hooks.example.com returned 200 but rejected the message: ${reason}. The response does not satisfy webhook.deliveredWhen: ${condition}`,
});

describe("a destination with deliveredWhen", () => {
  test("accepts only a matching response, and reports the receiver's reason for any other", async () => {
    expect(await outcomeOf({ deliveredWhen }, { answer: answer({ ok: true, ts: 1.5 }) })).toEqual({ kind: "delivered" });
    const no = answer({ ok: false, error: "channel_not_found" });
    expect(await outcomeOf({ deliveredWhen }, { answer: no })).toEqual(refused("channel_not_found"));
    expect(await outcomeOf({}, { answer: no })).toEqual({ kind: "delivered" });
  });

  test.each([
    [{ errcode: 310_000, errmsg: "keywords not in content" }, "answer.errcode == 0", "keywords not in content"],
    [{ code: 19_001, msg: "param invalid" }, "answer.code == 0", "param invalid"],
    [{ error: { code: 400, message: "Invalid thread" } }, "!has(answer.error)", "Invalid thread"],
    [{ ok: false, inside: "of a server that answers Signalman alone" }, deliveredWhen, "no reason given"],
    ["<html>Log in</html>", deliveredWhen, "the response is not JSON"],
    ["", deliveredWhen, "the response is not JSON"],
    ["Webhook message delivery failed with error 413", '!answer.contains("failed")', "no reason given"],
    [{ result: "fine" }, deliveredWhen, "the response does not have the expected fields"],
    [null, deliveredWhen, "the response does not have the expected fields"],
  ])("%j does not satisfy %s", async (body, condition, reason) => {
    expect(await outcomeOf({ deliveredWhen: condition }, { answer: answer(body) })).toEqual(refused(reason, condition));
  });

  test("a plain text response can match", async () => {
    expect(await outcomeOf({ deliveredWhen: 'answer == "ok"' }, { answer: answer("ok") })).toEqual({ kind: "delivered" });
  });

  test("any other status keeps its usual meaning", async () => {
    const busy = answer({ ok: true }, { status: 503 });
    expect(await outcomeOf({ deliveredWhen }, { answer: busy })).toMatchObject({ kind: "retry" });
  });

  test("an incomplete response gives an unknown outcome: the receiver may have the message", async () => {
    const broken = answer('{"ok": tr', { isIncomplete: true });
    expect(await outcomeOf({ deliveredWhen }, { answer: broken })).toMatchObject({ kind: "unknown" });
    expect(await outcomeOf({}, { answer: broken })).toEqual({ kind: "delivered" });
  });

  test("a compressed response counts by its status, and a note explains what was not checked", async () => {
    const unreadableReason = "it is in Brotli";
    const remarked = { kind: "delivered", remark: `webhook.deliveredWhen was not checked: ${unreadableReason}` };
    expect(await outcomeOf({ deliveredWhen }, { answer: answer("", { unreadableReason }) })).toEqual(remarked);
    expect(await outcomeOf({ deliveredWhen, perCommit: true }, { answer: answer("", { unreadableReason }) })).toEqual(remarked);
    expect(await outcomeOf({}, { answer: answer("", { unreadableReason }) })).toEqual({ kind: "delivered" });
    expect(await outcomeOf({}, { answer: answer("", { unreadableReason, status: 503 }) })).toMatchObject({ kind: "retry" });
  });

  test.each(["ratelimited", "rate_limited", "request_timeout", "internal_error", "fatal_error", "service_unavailable"])(
    "Slack's %s is retried",
    async (error) => {
      const outcome = await outcomeOf({ deliveredWhen }, { answer: answer({ ok: false, error }) });
      expect(outcome).toMatchObject({
        kind: "retry",
        reason: `hooks.example.com returned 200 with the temporary error ${error}`,
      });
      expect("isTooFast" in outcome).toBe(error.startsWith("rate"));
    },
  );

  test("secrets that a receiver echoes are not reported", async () => {
    const secrets = { token: "xoxb-1234567890-abcdef" };
    const error = `token "xoxb-1234567890-abcdef" (1234567890) of Bearer xoxb-1234567890-abcdef is not\nallowed, see docs`;
    const outcome = await outcomeOf(
      { deliveredWhen, auth: { kind: "bearer", secret: token } },
      { secrets, answer: answer({ ok: false, error }) },
    );
    expect(outcome).toEqual(refused('token "***" (***) of Bearer *** is not allowed, see docs'));
  });
});

test("except for a test message, the body of a rejection is not shown", async () => {
  expect(await outcomeOf({}, { answer: answer({ error: "for Signalman alone" }, { status: 400 }) })).toMatchObject({
    reason: "hooks.example.com returned 400. Check which body and headers the receiver expects.",
  });
});

test("the shortest part of a secret is masked even if it ends with a full stop", () => {
  expect(maskKnownSecrets("bad key ab1cd.", ["ab1cd.ef2gh"])).toBe("bad key ***.");
});
