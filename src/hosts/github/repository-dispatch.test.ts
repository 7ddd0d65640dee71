import { afterEach, beforeEach, expect, test } from "vitest";
import {
  attemptOf,
  destinationUnderTest,
  neverAborted,
  type DestinationUnderTest,
} from "../../../test/modules/github/destination-under-test.ts";
import { eventTypes } from "../../core/event-schema/event-types.ts";
import { createSampleMessage } from "../../core/message/sample-message.ts";
import { dispatchDestination } from "./repository-dispatch.ts";

let under: DestinationUnderTest;
beforeEach(async () => {
  under = await destinationUnderTest();
});
afterEach(async () => {
  await under.close();
  expect(under.github.world.violations).toEqual([]);
});

const config = { type: "repositoryDispatch", eventType: "fleet" } as const;
const apply = (message = createSampleMessage("GitRepoReady")) =>
  dispatchDestination.apply(attemptOf(config, message), under.io(), neverAborted);

test("triggers a workflow with the event as its payload, and the message's id", async () => {
  expect(await apply()).toEqual({ kind: "delivered" });
  const [{ eventType, payload } = { eventType: "", payload: {} }] = under.github.shop.dispatches;
  expect(eventType).toBe("fleet");
  expect(Object.keys(payload)).toEqual(["id", "type", "timestamp", "stream", "sequence", "data"]);
  expect(payload).toMatchObject({ id: createSampleMessage("GitRepoReady").id, type: "GitRepoReady" });
});

test.each(eventTypes)("the payload of %s has no more properties than GitHub accepts", async (event) => {
  expect(await apply(createSampleMessage(event))).toEqual({ kind: "delivered" });
});

test("after a lost response, the dispatch is sent again with the same id", async () => {
  under.github.world.fault({ kind: "resetAfter", match: { method: "POST", path: /dispatches/ }, times: 1 });
  expect((await apply()).kind).toBe("unknown");
  expect(await apply()).toEqual({ kind: "delivered" });
  expect(new Set(under.github.shop.dispatches.map(({ payload }) => payload["id"])).size).toBe(1);
});
