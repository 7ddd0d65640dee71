import { describe, expect, test } from "vitest";
import { eventTypes } from "../notification/rule.ts";
import { eventDataSchema, templateContextSchema } from "../event-schema/event-data.ts";
import { serializeEvent, buildFilterData, buildEventData, buildTemplateContext, toEventRelation } from "./event-document.ts";
import { createSampleMessage } from "./sample-message.ts";
import { renderTemplate } from "../template/evaluate.ts";
import { compileTemplate } from "../template/parse-template.ts";

describe("the documented object", () => {
  test.each(eventTypes)("%s matches its schema exactly", (event) => {
    const message = createSampleMessage(event);
    expect(eventDataSchema.parse(buildEventData(message))).toEqual(buildEventData(message));
    expect(templateContextSchema.parse(buildTemplateContext(message, "s"))).toEqual(buildTemplateContext(message, "s"));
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
    const reported = (relation: Parameters<typeof toEventRelation>[0]["relation"]) =>
      toEventRelation({ relation, event: "GitRepoReady" });
    expect(
      ["first", "same", "ahead", "behind", "diverged", "unknownEver", "unknownYet"].map((it) => reported(it as "same")),
    ).toEqual(["first", "same", "ahead", "rolledBack", "diverged", "unknown", "unknown"]);
    expect(toEventRelation({ relation: "same", event: "GitRepoRolledBack" })).toBe("rolledBack");
  });
});

describe("the body of format: event", () => {
  test("has type, timestamp, stream, sequence and data, and is the same each time it is built", () => {
    const message = createSampleMessage("GitRepoReady");
    const body = serializeEvent(message, "a/b");
    expect(body).toBe(serializeEvent(message, "a/b"));
    expect(JSON.parse(body)).toEqual({
      type: "GitRepoReady",
      timestamp: "2026-11-23T12:01:00.000Z",
      stream: "a/b",
      sequence: 1_795_435_207,
      data: buildEventData(message),
    });
  });
});

describe("a GitRepo's labels and annotations", () => {
  const { gitRepo } = createSampleMessage("GitRepoReady");
  const message = createSampleMessage("GitRepoReady", {
    gitRepo: { ...gitRepo, labels: { team: "shop" }, annotations: { channel: "#shop" } },
  });

  test("an annotation is available to templates, but is not sent in any event", () => {
    const template = compileTemplate(
      "{{gitRepo.labels.team}} {{gitRepo.annotations.channel}} [{{gitRepo.labels.[example.com/none]}}]",
    );
    expect(renderTemplate(template, { context: buildTemplateContext(message, "s"), escaping: "text" })).toBe("shop #shop []");
    expect(serializeEvent(message, "s")).toContain('"labels":{"team":"shop"}');
    expect(serializeEvent(message, "s")).not.toContain("#shop");
  });

  test("a message that an earlier version stored has none", () => {
    const { labels: _, ...stored } = gitRepo;
    const { gitRepo: seen } = buildFilterData(createSampleMessage("GitRepoReady", { gitRepo: stored }));
    expect({ ...seen.labels, ...seen.annotations }).toEqual({});
  });
});
