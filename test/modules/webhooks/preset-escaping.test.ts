import { describe, expect, test } from "vitest";
import type { Message } from "../../../src/core/message/message.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { renderWebhookBody } from "../../../src/core/message/webhook/webhook-body.ts";
import { renderFollowUpBody } from "../../../src/core/message/webhook/webhook-follow-up.ts";
import { type PresetName, presetNames } from "../../../src/core/notification/presets/presets.ts";
import { buildWebhookConfig } from "../../../src/core/notification/resolving/build-webhook-config.ts";
import { recipe } from "../../support/samples/recipe.ts";
import { type Markup, receiverMarkup } from "./receiver-markup.ts";

/** The markers BEGIN and END locate the text in a request, however it was escaped. */
const hostileText = "BEGIN <!channel> @all ](x) *a* & END";

const escapedTexts: Record<Markup, string> = {
  plain: hostileText,
  md: "BEGIN &lt;!channel&gt; @\u200Ball \\](x) \\*a\\* &amp; END",
  slack: "BEGIN &lt;!channel&gt; @\u200Ball ](x) *a* &amp; END",
  discord: "BEGIN \\<!channel\\> @\u200Ball \\](x) \\*a\\* & END",
};

/** A failure in which the stage, the error, and the pull request's title and author are all `text`. */
function buildFailure(text: string): Message {
  const failure = { kind: "job", message: text, clusters: [] } as const;
  const sample = createSampleMessage("GitRepoFailed", { target: text, rollout: { failure } });
  return { ...sample, pullRequests: sample.pullRequests.map((it) => ({ ...it, title: text, author: text })) };
}

/** Lists each string in the preset's first request and in its follow-up requests, with its path. */
function listFields(name: PresetName, message: Message): readonly (readonly [string, string])[] {
  const config = buildWebhookConfig(recipe(name).webhook, "fleet-default");
  const remembered = { id: "1", ts: "1", channel: "C1", number: "1" };
  const followUps = (config.followUp?.requests ?? []).map((request) =>
    renderFollowUpBody(config, { request, message, stream: "", remembered }),
  );
  return [renderWebhookBody(config, { message, stream: "" }), ...followUps].flatMap(({ body }) =>
    listStrings(JSON.parse(body), []),
  );
}

function listStrings(value: unknown, path: readonly string[]): readonly (readonly [string, string])[] {
  if (typeof value === "string") return [[path.join("."), value]];
  if (Array.isArray(value)) return value.flatMap((it) => listStrings(it, path));
  return Object.entries(value ?? {}).flatMap(([key, it]) => listStrings(it, [...path, key]));
}

describe.each(presetNames)("%s", (name) => {
  const fields = listFields(name, buildFailure(hostileText)).filter(([, text]) => text.includes("BEGIN"));

  test("receiver-markup.ts lists exactly the fields that contain users' text", () => {
    expect(new Set(fields.map(([path]) => path))).toEqual(new Set(Object.keys(receiverMarkup[name].fields)));
  });

  test("users' text is escaped for the markup of each field", () => {
    expect(fields).not.toEqual([]);
    for (const [path, text] of fields) {
      const expected = escapedTexts[receiverMarkup[name].fields[path] ?? "plain"];
      expect(new Set(text.match(/BEGIN.*?END/g)), path).toEqual(new Set([expected]));
    }
  });

  test("a title keeps its joiners, and loses the characters that reverse text", () => {
    const title = "👩\u200D🚀 نسخه\u200Cها";
    const failure = buildFailure("");
    const pullRequests = failure.pullRequests.map((it) => ({ ...it, title: `\u202E${title}\u2066` }));
    const sent = listFields(name, { ...failure, pullRequests }).join();
    expect(sent).toContain(title);
    expect(sent).not.toMatch(/[\u202E\u2066]/);
  });
});
