import { expect, test } from "vitest";
import { getAuthorFields } from "./people.ts";

test.each(["renovate", "Renovate-Bot", "ci_bot", "gitea-actions", "project_12_bot_9f3a", "dependabot[bot]"])(
  "%s is a bot",
  (login) => {
    expect(getAuthorFields({ login }, { login: "lee" }).mergedBy).toBe("lee");
    expect(getAuthorFields({ login: "bumper", isApp: true }, { login }).mergedBy).toBeUndefined();
  },
);

test.each(["talbot", "botha", "abbott"])("%s is a person", (login) => {
  expect(getAuthorFields({ login }, { login: "lee" })).toEqual({ author: login });
  expect(getAuthorFields({ login: "bumper", isApp: true }, { login }).mergedBy).toBe(login);
});
