import fc from "fast-check";
import { expect, test } from "vitest";
import { buildAlertKey } from "../../../src/core/message/app-update.ts";
import { buildBrief } from "../../../src/core/message/chat/brief.ts";
import type { Message } from "../../../src/core/message/message.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { formatMessageSummary } from "../../../src/core/message/sentences/summary.ts";
import { renderWebhookBody } from "../../../src/core/message/webhook/webhook-body.ts";
import { renderFollowUpBody } from "../../../src/core/message/webhook/webhook-follow-up.ts";
import { presetNames } from "../../../src/core/notification/presets/presets.ts";
import { buildWebhookConfig } from "../../../src/core/notification/resolving/build-webhook-config.ts";
import { appEvents } from "../../../src/core/event-schema/event-types.ts";
import { recipe } from "../../support/samples/recipe.ts";
import { lengthAt, receiverLimits } from "./receiver-limits.ts";

/** A text that often has the maximum length, and often consists of characters that grow when they are escaped. */
function text(max: number, units = ["a", "a-", "_", "&", "<@", "😀", "語", '"', "word "]) {
  const length = fc.oneof(fc.constant(max), fc.integer({ min: 1, max }));
  return fc
    .tuple(fc.constantFrom(...units), length)
    .map(([unit, count]) => Array.from(unit.repeat(count)).slice(0, count).join(""));
}

const name = (max: number) => text(max, ["a", "a_"]);
const logins = Array.from({ length: 12 }, (_, index) => `${index}`.padStart(39, "u"));
/** Discord's ids have up to 20 digits. */
const mentions = Object.fromEntries(logins.map((it, index) => [it, `${index}`.padStart(20, "9")]));

const messages = fc
  .record({
    event: fc.constantFrom(...appEvents),
    installation: name(40),
    owner: name(63),
    target: fc.oneof(fc.constant(""), name(63)),
    // A Bundle's name is ASCII, and a folder's name has at most 255 bytes.
    app: fc.oneof(name(20), name(253), text(63)),
    count: fc.constantFrom(1, 3, 200, 2_000),
    version: name(128),
    error: text(400),
    title: text(256),
    authors: fc.constantFrom(0, 1, 3, 12),
    url: fc.oneof(name(100), name(2_000)).map((it) => `https://git.example.com/${it}`),
  })
  .map(({ event, installation, owner, target, app, count, version, error, title, authors, url }): Message => {
    const sample = createSampleMessage(event, { installation, target });
    const { gitRepo, commit, rollout } = sample;
    const listed = Array.from({ length: Math.min(count, 200) }, (_, index) => ({
      name: index + app,
      bundle: owner,
      namespace: owner,
    }));
    const named = listed.slice(0, 3).map((it) => ({ ...it, version, before: `0${version}` }));
    const alertKey = buildAlertKey({ gitRepoNamespace: owner, gitRepoName: owner, target }, owner);
    const failure = rollout.failure && {
      ...rollout.failure,
      message: error,
      clusters: [{ cluster: owner, bundle: owner, message: error }],
    };
    const clusters = { ...rollout.clusters, offline: 3, offlineNames: [owner, owner, owner] };
    return {
      ...sample,
      boardUrl: url,
      gitRepo: { ...gitRepo, namespace: owner, name: owner },
      apps: { commit, listed: named, ...(count > 3 && { more: count - 3 }) },
      appUpdate: { ...sample.appUpdate!, alertKey, listed, count },
      pullRequests: logins
        .slice(0, authors)
        .map((author) => ({ ...sample.pullRequests[0]!, title, url, author, mergedBy: author })),
      rollout: { ...rollout, failure, clusters, workloadUrl: url },
    };
  });

test.each(presetNames)("for any names, each request of %s is within its receiver's limits", (preset) => {
  const config = buildWebhookConfig({ ...recipe(preset).webhook, mentions, mentionGroup: "9".repeat(20) }, "");
  const remembered = { id: "1", ts: "1", channel: "C1", number: "1" };
  const fits = (message: Message) => {
    const first = renderWebhookBody(config, { message, stream: "" });
    const later = (config.followUp?.requests ?? []).map((request) =>
      renderFollowUpBody(config, { request, message, stream: "", remembered }),
    );
    for (const [path, max] of Object.entries(receiverLimits[preset])) {
      expect(lengthAt(first.body, path), path).toBeGreaterThan(0);
      for (const { body } of [first, ...later]) expect(lengthAt(body, path), path).toBeLessThanOrEqual(max);
    }
  };
  fc.assert(fc.property(messages, fits), { numRuns: 150 });
});

function failureOf(names: readonly string[]): Message {
  const listed = names.map((it) => ({ name: it, bundle: it, before: `1.0-${"x".repeat(60)}`, version: `1.1-${"y".repeat(60)}` }));
  return createSampleMessage("AppFailed", { target: "prod", apps: { commit: "", listed } });
}

test("in the first line, long tags are truncated before the verdict, the stage or the cause is", () => {
  const message = failureOf(["api", "worker", "gateway"]);
  expect(buildBrief(message).headline).toBe("❌ api 1.1…, worker 1.1… and gateway 1.1… failed in prod");
  expect(formatMessageSummary(message)).toMatch(/gateway 1\.1… failed in prod: .*field is immutable /);
  expect(buildBrief(failureOf(["api"])).headline).toMatch(/^❌ api 1\.0-x+… → 1\.1-y+… failed in prod$/);
});

test("the longest names still leave room for the verdict", () => {
  const message = { ...failureOf(["a", "b", "c"].map((it) => it.repeat(63))), installation: "i".repeat(40) };
  expect(buildBrief(message).headline).toMatch(/^i{40}: ❌ a+…, b+… and c+… failed in prod$/);
});
