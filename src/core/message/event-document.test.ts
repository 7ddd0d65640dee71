import { describe, expect, test } from "vitest";
import { eventTypes } from "../notification/rule.ts";
import { eventDataSchema, templateContextSchema } from "../event-schema/event-data.ts";
import { eventBody, eventDocument, sentDocument, templateContext, reportedRelation } from "./event-document.ts";
import { sampleMessage } from "./sample-message.ts";
import { renderTemplate } from "../template/evaluate.ts";
import { compileTemplate } from "../template/parse-template.ts";

describe("the documented object", () => {
  test.each(eventTypes)("%s is what its schema says, and nothing else", (event) => {
    const message = sampleMessage(event);
    expect(eventDataSchema.parse(sentDocument(message))).toEqual(sentDocument(message));
    expect(templateContextSchema.parse(templateContext(message, "s"))).toEqual(templateContext(message, "s"));
  });

  test("every field has a description", () => {
    const missing: string[] = [];
    const walk = (
      schema: { description?: string; properties?: object; items?: object; anyOf?: object[] },
      path: string,
    ): void => {
      for (const [name, field] of Object.entries(schema.properties ?? {})) {
        if ((field as { description?: string }).description === undefined) missing.push(`${path}${name}`);
        walk(field as object, `${path}${name}.`);
      }
      if (schema.items !== undefined) walk(schema.items, `${path}[].`);
      for (const alternative of schema.anyOf ?? []) walk(alternative, path);
    };
    walk(templateContextSchema.toJSONSchema() as object, "");
    expect(missing).toEqual([]);
  });

  test("the relation to the previous commit uses the documented values", () => {
    const reported = (relation: Parameters<typeof reportedRelation>[0]["relation"]) =>
      reportedRelation({ relation, event: "GitRepoReady" });
    expect(
      ["first", "same", "ahead", "behind", "diverged", "unknownEver", "unknownYet"].map((it) => reported(it as "same")),
    ).toEqual(["first", "same", "ahead", "rolledBack", "diverged", "unknown", "unknown"]);
    expect(reportedRelation({ relation: "same", event: "GitRepoRolledBack" })).toBe("rolledBack");
  });
});

describe("the body of format: event", () => {
  test("has type, timestamp, stream, sequence and data, and is the same whenever it is made", () => {
    const message = sampleMessage("GitRepoReady");
    const body = eventBody(message, "a/b");
    expect(body).toBe(eventBody(message, "a/b"));
    expect(JSON.parse(body)).toEqual({
      type: "GitRepoReady",
      timestamp: "2026-11-23T12:01:00.000Z",
      stream: "a/b",
      sequence: 1_795_435_207,
      data: sentDocument(message),
    });
  });
});

describe("a GitRepo's labels and annotations", () => {
  const { gitRepo } = sampleMessage("GitRepoReady");
  const message = sampleMessage("GitRepoReady", {
    gitRepo: { ...gitRepo, labels: { team: "shop" }, annotations: { channel: "#shop" } },
  });

  test("an annotation goes where a template names it, and into no event", () => {
    const template = compileTemplate(
      "{{gitRepo.labels.team}} {{gitRepo.annotations.channel}} [{{gitRepo.labels.[example.com/none]}}]",
    );
    expect(renderTemplate(template, { context: templateContext(message, "s"), escaping: "text" })).toBe("shop #shop []");
    expect(eventBody(message, "s")).toContain('"labels":{"team":"shop"}');
    expect(eventBody(message, "s")).not.toContain("#shop");
  });

  test("a message that an earlier version stored has none", () => {
    const { labels: _, ...stored } = gitRepo;
    const { gitRepo: seen } = eventDocument(sampleMessage("GitRepoReady", { gitRepo: stored }));
    expect({ ...seen.labels, ...seen.annotations }).toEqual({});
  });
});
