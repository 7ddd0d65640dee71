import { expect, test } from "vitest";
import { HttpError } from "../../../src/http/http-error.ts";
import { deploysMs } from "../stages/world.ts";
import { failsMs, plain, shipped } from "./on-call.ts";
import { four, namedIn, raised, startFiveApps } from "./one-cause-world.ts";

const answer = (status: number) => ({ status, headers: {}, body: "" });
const lostAnswer = () => new HttpError("ConnectionLost", { message: "reset", mayHaveArrived: true });

test("a crash while a message waits for its siblings loses no part", async () => {
  await using it = await startFiveApps();
  await it.addProgram();
  await it.pollEachMinute();
  await it.merge("Raise", raised(four), 0);
  while (it.attemptsAt("/program").length === 0) await it.pass(1_000);
  expect(it.told()).toEqual([]);
  await it.stage.restart();
  expect(namedIn(it.told().join())).toEqual(four);
});

test("a crash during the request loses no part, and a later restart repeats none", async () => {
  await using it = await startFiveApps();
  it.answerWith(() => {
    it.stage.kill();
    throw lostAnswer();
  });
  await it.merge("Raise", raised(four), deploysMs);
  it.answerWith(it.carryOut);
  await it.stage.restart();
  await it.stage.restart();
  expect([it.told(), it.attemptsAt("/slack").length]).toEqual([["✅ cart mail pay shop"], 2]);
});

test.each(["/slack", "/pagerduty"])("after a lost response, %s gets the same id, sequence and body", async (path) => {
  await using it = await startFiveApps();
  it.answerWith((request) => {
    const response = it.carryOut(request);
    if (request.url.endsWith(path) && it.attemptsAt(path).length === 1) throw lostAnswer();
    return response;
  });
  it.takeDown(four);
  await it.pass();
  const sent = it.attemptsAt(path).map(({ headers, body }) => [headers["webhook-id"], headers["signalman-sequence"], body]);
  expect(sent).toEqual([sent[0], sent[0]]);
  expect([it.told(), it.calls()]).toEqual([["❌ cart mail pay shop"], ["open cart mail pay shop"]]);
});

test("a late part is not added to a retry", async () => {
  await using it = await startFiveApps();
  it.answerWith((request) => {
    it.carryOut(request);
    throw lostAnswer();
  });
  it.fleet.setPaused("shop", true);
  await it.merge("Raise", raised(four), deploysMs);
  it.fleet.setPaused("shop", false);
  await it.pass(deploysMs);
  it.answerWith(it.carryOut);
  await it.pass();
  expect(it.told()).toEqual(["✅ cart mail pay", "✅ shop"]);
});

test.each(["latest", "every"])("with order: %s, a chat that was down gets each app's messages in order", async (order) => {
  await using it = await startFiveApps();
  await it.stage.notify("slack", plain(shipped("slack", { order })));
  it.answerWith(() => answer(503));
  await it.merge("Raise", raised(four), deploysMs);
  await it.merge("Break", raised(["mail", "pay"], "3.l"), failsMs);
  it.answerWith(it.carryOut);
  await it.pass();
  expect(it.told()).toEqual(["✅ cart mail pay shop", "❌ mail pay"]);
});

test("replacing a part while the chat is down drops no other part", async () => {
  await using it = await startFiveApps();
  it.answerWith(() => answer(503));
  await it.merge("Raise", raised(four), deploysMs);
  await it.merge("Again", raised(["cart"], "3"), deploysMs);
  it.answerWith(it.carryOut);
  await it.pass();
  expect(it.told().sort()).toEqual(["✅ cart", "✅ mail pay shop"]);
});

test("if the joined body is rejected, its parts are sent separately, and the next change is joined again", async () => {
  await using it = await startFiveApps();
  it.answerWith((request) => (new Set(namedIn(request.body)).size > 2 ? answer(400) : it.carryOut(request)));
  await it.merge("Raise", raised(four), deploysMs);
  expect([it.told().sort(), it.attemptsAt("/slack").length]).toEqual([four.map((app) => `✅ ${app}`), 5]);
  await it.merge("Again", raised(["cart", "pay"], "3"), deploysMs);
  expect(it.told()).toEqual(["✅ cart pay"]);
});
