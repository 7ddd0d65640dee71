import { expect, test } from "vitest";
import type { Files } from "../../../simulator/world/git-repository.ts";
import { bundles } from "../bundles/estate.ts";
import { startWorld } from "../stages/world.ts";
import { apps, plain, shipped } from "./on-call.ts";

async function start(events: readonly string[]) {
  const it = await startWorld({
    files: { ...apps("cart", "pay"), ...bundles({ "tools/wiki": "acme/wiki:1" }) },
    gitRepos: [
      { name: "house", paths: ["apps"] },
      { name: "tools", paths: ["tools"] },
    ],
  });
  await it.stage.notify("slack", plain(shipped("slack", { events })));
  return {
    ...it,
    async push(login: string, files: Files) {
      await it.host.git.commit(files, { authorEmail: `7+${login}@users.noreply.github.com` });
      await it.publish();
    },
    /** Whom each new message mentions. */
    mentioned: () => it.chat().map((text) => text.match(/<@\w+>/g)?.join(" ") ?? "nobody"),
  };
}

test.each(["AppFailed", "GitRepoFailed"])(
  "%s mentions whoever pushed the failing commit, and no other pusher in the same poll",
  async (event) => {
    await using it = await start([event]);
    await it.push("author1", bundles({ "apps/pay": "nowhere/pay:2" }));
    await it.push("author2", bundles({ "apps/cart": "acme/cart:2" }));
    await it.push("author3", bundles({ "tools/wiki": "acme/wiki:2" }));
    await it.pass();
    expect(it.mentioned()).toEqual(["<@U1>"]);
  },
);

test("a message that stays queued across a restart keeps its mention", async () => {
  await using it = await start(["AppFailed"]);
  const { receiver } = it.stage;
  it.stage.receiver = () => ({ status: 503, headers: {}, body: "" });
  await it.push("author1", bundles({ "apps/pay": "nowhere/pay:2" }));
  await it.pass();
  await it.stage.restart();
  it.stage.receiver = receiver;
  await it.pass();
  expect(it.mentioned()).toEqual(["<@U1>"]);
});

test("a name in git is not treated as a login", async () => {
  await using it = await start(["AppFailed"]);
  await it.host.git.commit(bundles({ "apps/pay": "nowhere/pay:2" }), { authorName: "author1" });
  await it.publish();
  await it.pass();
  expect(it.mentioned()).toEqual(["nobody"]);
});
