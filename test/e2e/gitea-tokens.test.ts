import { expect, onTestFinished, test } from "vitest";
import { GiteaStage } from "./gitea-stage.ts";

test("a wrong token, a wrong server and a missing permission are each reported within a minute, and nothing is lost", async () => {
  const world = await GiteaStage.start({ berlin: {} });
  onTestFinished(() => world.stop());
  const product = world.stage.startProduct();
  onTestFinished(() => product.kill());
  const blog = await world.repository("blog");
  const use = (account: object) => {
    const destinations = [
      { name: "status", gitea: { ...account, commitStatus: { scope: "gitRepo" } } },
      { name: "comment", gitea: { ...account, pullRequestComment: {} } },
      { name: "hook", order: "every", webhook: { url: world.stage.receiverUrl } },
    ];
    return world.notify("blog", { timing: { settle: "500ms" }, destinations });
  };
  const eventually = <Value>(read: () => Promise<Value>) => expect.poll(read, { timeout: 60_000, interval: 200 });
  const isDeployed = (sha: string) => eventually(async () => (await blog.statuses(sha)).at(-1)).toMatch(/^success Deployed to/);
  const complains = (text: RegExp) => eventually(() => world.condition("blog", "Delivering")).toMatch(text);
  await product.ready();
  await use(world.account());
  world.fleet.addGitRepo({ name: "blog", repo: blog.url, pollingIntervalMs: 1_000 });
  await isDeployed(blog.git.head("main")!);

  await use(world.account("wrong"));
  await blog.git.commit({ "app/post.yaml": "post" }, { branch: "post", parents: [blog.git.head("main")!] });
  const sha = await blog.merge(await blog.openPullRequest("post", "Post"), "squash");
  await complains(/^False .*Gitea 401.*Check that the token/);
  await use({ ...world.account(), apiUrl: world.stage.receiverUrl });
  await complains(/^False .*unexpected JSON. Check that .* is a Gitea/);
  await use(world.account("reader"));
  await complains(/^False Refused: Gitea 403.*Grant the token the scopes/);
  await use(world.account());
  await isDeployed(sha);
  await eventually(() => blog.comments(1)).toEqual([expect.stringContaining("is deployed")]);
});
