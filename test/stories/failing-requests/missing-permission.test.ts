import { expect, onTestFinished, test } from "vitest";
import type { Fetch } from "../../../src/http/guarded-fetch.ts";
import { FaultyNetwork } from "./faulty-network.ts";
import { mergedOnGitHub } from "./merged-on-github.ts";
import { playedGitRepo } from "./played-git-repo.ts";
import { Reporting } from "./reporting.ts";

const message = "Resource not accessible by personal access token";

test("a token that cannot read pull requests gets its statuses, a condition with that cause, and later its comment", async () => {
  const repository = await mergedOnGitHub("token");
  onTestFinished(async () => void (await repository.close()));
  let isGranted = false;
  const host: Fetch = async (input, init) =>
    !isGranted && new Request(input).url.endsWith("/graphql")
      ? Response.json({ errors: [{ type: "FORBIDDEN", message }] })
      : await fetch(input, init);
  const reporting = new Reporting(new FaultyNetwork(null, { known: new Map(), host }));
  await reporting.start(repository.settings);
  onTestFinished(() => reporting.stop());
  const fleet = await playedGitRepo(repository, { name: "shop", reporting });
  fleet.job(repository.merged, "complete");
  fleet.apply();
  await fleet.pass(4);
  const shown = await repository.shown("shop");
  expect([shown["commitStatus"]?.at(-1), shown["pullRequestComment"]]).toEqual(["success", []]);
  expect(reporting.failing?.message).toContain(message);

  await fleet.pass(180, { pollMinutes: 10 });
  expect(reporting.failing?.message).toContain(message);
  isGranted = true;
  await fleet.pass(70, { pollMinutes: 10 });
  expect((await repository.shown("shop"))["pullRequestComment"]).toEqual([expect.stringContaining("✅ Deployed")]);
  expect(reporting.failing).toBeNull();
});
