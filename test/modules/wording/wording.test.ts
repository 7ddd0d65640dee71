import { expect, test } from "vitest";
import { howToAccept } from "./accept.ts";
import { commentLines } from "./comments.ts";
import { messageLines } from "./messages.ts";
import { ownStatusLines } from "./own-statuses.ts";

// These samples take a second. test/stories/replay/texts.txt has the same sentences as real rollouts give them, and takes minutes.

test.each([
  ["comments", commentLines],
  ["messages", messageLines],
  ["own-statuses", ownStatusLines],
])("the wording matches %s.txt", async (name, linesOf) => {
  await expect(`${linesOf().join("\n")}\n`, howToAccept("test/modules/wording")).toMatchFileSnapshot(`${name}.txt`);
});
