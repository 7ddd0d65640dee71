import { expect, test } from "vitest";
import { getUserAnnotations } from "./annotations.ts";

test("users' annotations are kept, without passwords in URLs; tools' annotations and long ones are dropped", () => {
  const annotations = {
    channel: "#shop",
    "example.com/board": "https://bot:hunter2@board.example.com/shop",
    "kubectl.kubernetes.io/last-applied-configuration": '{"spec":{"repo":"https://bot:hunter2@github.com/acme/shop"}}',
    "field.cattle.io/creatorId": "user-1",
    "objectset.rio.cattle.io/applied": "H4sI",
    notes: "x".repeat(201),
    number: 7,
  };
  expect(getUserAnnotations({ annotations })).toEqual({
    channel: "#shop",
    "example.com/board": "https://board.example.com/shop",
  });
});
