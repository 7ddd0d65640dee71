import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { readRecording } from "../../../src/commands/replay/recording.ts";
import { replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import type { CommitGraph } from "../../../src/core/state/commit-graph.ts";
import type { Send } from "../../../src/core/delivery/stream/effect.ts";
import type { SendOutcome } from "../../../src/core/delivery/stream/outcome.ts";
import { buildWebhookConfig } from "../../../src/core/notification/resolving/build-webhook-config.ts";
import type { Rule } from "../../../src/core/notification/rule.ts";
import type { Rollout, RolloutPhase } from "../../../src/core/verdict/rollout.ts";
import type { DestinationIo } from "../../../src/destinations/destination.ts";
import { webhookDestination } from "../../../src/destinations/webhook.ts";
import { recipe } from "../../support/samples/recipe.ts";
import { sampleRollout, sampleRule } from "../../support/samples/rollout.ts";
import { streamPlayer } from "../../support/samples/stream-player.ts";
import { credentials, statusApis, StatusHost } from "./status-hosts.ts";
import { attemptWith, never } from "./webhook-under-test.ts";

type Name = keyof typeof statusApis;
const unaskable = () => "unknownEver" as const;
const noHistory: CommitGraph = {
  relation: (base, head) => (base === head ? "same" : "unknownEver"),
  landings: unaskable,
  pullRequest: unaskable,
  isElsewhere: true,
};

/** A recipe with the real core and webhook, and its host. Commits are named by one hex digit. */
class RecipeUnderTest {
  readonly player = streamPlayer("webhook", noHistory);
  readonly host: StatusHost;
  readonly outcomes: SendOutcome[] = [];
  readonly secrets: Record<string, string> = { ...credentials };
  /** While set, requests take effect, but their responses are lost. */
  losesAnswers = false;
  readonly #repo: string;

  constructor(name: Name, [repo, repository]: readonly [string, string], rule: Partial<Rule> = {}) {
    const { events, webhook: written } = recipe(name);
    const config = buildWebhookConfig(written, "fleet-default");
    this.player.rule(sampleRule("webhook", { events: new Set(events), unchanged: "skip", config, ...rule }));
    this.host = new StatusHost(statusApis[name], repository);
    this.#repo = repo;
  }

  /** The sends that a rollout causes. */
  decide(digit: string, phase: RolloutPhase, { gitRepo, ...changes }: Changes = {}): Send[] {
    const rollout = { ...sampleRollout(digit.repeat(40), phase), startedMs: this.player.now() };
    return this.player.look({ ...rollout, ...changes, gitRepo: { ...rollout.gitRepo, repo: this.#repo, ...gitRepo } });
  }

  async look(digit: string, phase: RolloutPhase, changes: Changes = {}): Promise<void> {
    await this.perform(this.decide(digit, phase, changes));
  }

  async perform(sends: readonly Send[]): Promise<void> {
    for (const { rule, message, stream, pendingCommits } of sends) {
      const http: DestinationIo["http"] = async (request) => {
        const response = this.host.answer(request);
        if (this.losesAnswers) throw new Error("the connection broke");
        return response;
      };
      const readSecret: DestinationIo["readSecret"] = async ({ key }) => this.secrets[key] ?? "";
      const attempt = { ...attemptWith(rule.config.type === "webhook" ? rule.config : {}, message), stream, pendingCommits };
      const outcome = await webhookDestination.apply(attempt, { http, readSecret, now: this.player.now } as DestinationIo, never);
      this.outcomes.push(outcome);
      await this.perform(this.player.answer(stream, outcome));
    }
  }

  /** `a SUCCESSFUL Deployed to 2/2 clusters` for each status. */
  get shown(): readonly string[] {
    return [...this.host.statuses].flatMap(([commit, all]) =>
      [...all.values()].map((it) => `${commit[0]} ${it.state} ${it.description}`),
    );
  }
}

type Changes = Partial<Omit<Rollout, "gitRepo">> & { readonly gitRepo?: Partial<Rollout["gitRepo"]> };

const addresses = {
  "azure-devops": [
    ["https://dev.azure.com/acme/web/_git/shop", "web/shop"],
    ["https://acme@dev.azure.com/acme/Web%20Shop/_git/fleet%20apps", "Web Shop/fleet apps"],
    ["https://dev.azure.com/acme/_git/shop", "shop/shop"],
    ["git@ssh.dev.azure.com:v3/acme/Web%20Shop/apps", "Web Shop/apps"],
    ["ssh://git@ssh.dev.azure.com/v3/acme/web/shop", "web/shop"],
    ["https://acme.visualstudio.com/DefaultCollection/web/_git/shop", "web/shop"],
    ["https://acme.visualstudio.com/web/_git/shop", "web/shop"],
    ["https://acme.visualstudio.com/_git/shop", "shop/shop"],
    ["acme@vs-ssh.visualstudio.com:v3/acme/web/shop", "web/shop"],
  ],
  "bitbucket-cloud": [
    ["https://deploy@bitbucket.org/acme/shop.git", "acme/shop"],
    ["git@bitbucket.org:acme/shop.git", "acme/shop"],
    ["ssh://git@altssh.bitbucket.org:443/acme/shop.git", "acme/shop"],
  ],
  "bitbucket-data-center": [
    ["https://bitbucket.example.com/scm/web/shop.git", "web/shop"],
    ["https://bitbucket.example.com/prefix/scm/web/shop.git", "web/shop"],
    ["ssh://git@bitbucket.example.com:7999/web/shop.git", "web/shop"],
    ["ssh://git@bitbucket.example.com:7999/~dev/apps.git", "~dev/apps"],
  ],
} as const;

describe.each([
  ["azure-devops", "pending", "succeeded", "failed", "notApplicable"],
  ["bitbucket-cloud", "INPROGRESS", "SUCCESSFUL", "FAILED", "STOPPED"],
  ["bitbucket-data-center", "INPROGRESS", "SUCCESSFUL", "FAILED", "CANCELLED"],
] as const)("the recipe %s", (name, ...[pending, success, failure, stopped]) => {
  const begun = (rule: Partial<Rule> = {}) => new RecipeUnderTest(name, addresses[name][0], rule);
  const deployed = (digit: string) => expect.stringMatching(`^${digit} ${success} Deployed to `) as string;
  const replaced = (digit: string, by: string) => `${digit} ${stopped} Replaced by ${by.repeat(7)}`;

  test.each<readonly [string, string]>(addresses[name])("shows pending, then success, for %s", async (...address) => {
    const it = new RecipeUnderTest(name, address);
    await it.look("a", "deploying");
    expect(it.shown).toEqual([`a ${pending} Deploying`]);
    await it.look("a", "ready");
    expect(it.shown).toEqual([deployed("a")]);
  });

  test("a long wait shows what it is waiting for", async () => {
    const it = begun();
    await it.look("a", "deploying");
    it.player.wait(900_000);
    await it.look("a", "deploying", { startedMs: 0 });
    expect(it.shown).toEqual([`a ${pending} 1/3 clusters ready, 2 updating`]);
  });

  test("a failure stays when another commit arrives, and a success that later fails turns red", async () => {
    const it = begun();
    for (const [digit, phase] of [
      ["a", "deploying"],
      ["a", "failed"],
      ["b", "deploying"],
      ["b", "ready"],
    ] as const)
      await it.look(digit, phase);
    const failed = (digit: string) => expect.stringMatching(`^${digit} ${failure} `) as string;
    expect(it.shown).toEqual([failed("a"), deployed("b")]);
    await it.look("b", "failed");
    expect(it.shown).toEqual([failed("a"), failed("b")]);
  });

  test.each(["latest", "every"] as const)(
    "replaced commits are not left pending under order %s, if messages are queued",
    async (order) => {
      const it = begun({ order });
      const slow = it.decide("a", "deploying");
      for (const [digit, phase] of [
        ["a", "ready"],
        ["b", "deploying"],
        ["c", "deploying"],
        ["c", "ready"],
      ] as const)
        it.decide(digit, phase);
      await it.perform(slow);
      const earlier = order === "every" ? [deployed("a"), replaced("b", "c")] : [replaced("a", "c")];
      expect(it.shown).toEqual([...earlier, deployed("c")]);
    },
  );

  test("replaced commits are not left pending after lost responses and a crash", async () => {
    const it = begun();
    it.losesAnswers = true;
    await it.look("a", "deploying");
    expect(it.outcomes).toMatchObject([{ kind: "unknown", settledMs: it.player.now() + 60_000 }]);
    await it.look("b", "deploying");
    it.player.crash();
    it.losesAnswers = false;
    await it.look("c", "ready");
    await it.look("c", "ready");
    expect(it.shown).toEqual([replaced("a", "c"), replaced("b", "c"), deployed("c")]);
  });

  test("replaced commits are not left pending by a commit that changes nothing itself", async () => {
    const it = begun();
    await it.look("a", "deploying");
    await it.look("b", "ready", { changed: false });
    await it.look("c", "ready", { changed: false });
    expect(it.shown).toEqual([replaced("a", "b"), deployed("b")]);
  });

  test("a replaced commit that no longer exists does not block the next commit's status", async () => {
    const it = begun();
    await it.look("a", "deploying");
    it.host.gone.add("a".repeat(40));
    await it.look("b", "ready");
    expect(it.shown.at(-1)).toEqual(deployed("b"));
    expect(it.outcomes.at(-1)).toEqual({
      kind: "delivered",
      remark: expect.stringContaining("the status of commit aaaaaaa was not updated") as string,
    });
  });

  test("pinning an older commit turns it green and the newer one red, and moving forward again is not a rollback", async () => {
    const it = begun();
    const pin = (digit: string) => ({ wanted: true, gitRepo: { revision: digit.repeat(40) } });
    for (const [digit, phase] of [
      ["a", "deploying"],
      ["a", "ready"],
      ["b", "ready"],
    ] as const)
      await it.look(digit, phase);
    await it.look("a", "deploying", pin("a"));
    await it.look("a", "ready", pin("a"));
    expect(it.shown).toEqual([deployed("a"), expect.stringMatching(`^b ${failure} Rolled back to aaaaaaa on `)]);
    await it.look("b", "ready", pin("b"));
    expect(it.shown).toEqual([deployed("a"), deployed("b")]);
  });

  test("the longest names are accepted, and each GitRepo and target has a status of its own", async () => {
    const it = begun();
    const [namespace, long] = ["n".repeat(63), "g".repeat(62)];
    for (const [last, target] of [
      ["1", ""],
      ["2", ""],
      ["2", "t".repeat(63)],
    ] as const)
      await it.look("a", "deploying", { target, gitRepo: { uid: last, namespace, name: long + last } });
    const names = [...(it.host.statuses.get("a".repeat(40))?.values() ?? [])].map((status) => status.name);
    expect(names).toEqual(["1", "2", `2 (${"t".repeat(63)})`].map((end) => `fleet/${namespace}/${long}${end}`));
  });

  test("a request with a wrong token does not count as delivered", async () => {
    const it = begun();
    it.secrets["token"] = "expired-expired";
    await it.look("a", "deploying");
    expect(it.outcomes).toMatchObject([{ kind: "park", code: "Unauthorized" }]);
  });
});

test("with the whole engine and a real Fleet's failures and quick fixes, every commit ends with a final status", async () => {
  const original = await readRecording("test/recordings/0.16.1-04-job-fails-then-fix.jsonl.gz");
  const recording = JSON.parse(
    JSON.stringify(original).replaceAll("https://github.com/", "git@bitbucket.org:"),
  ) as typeof original;
  const notifications = [parse(readFileSync("docs/recipes/bitbucket-cloud.yaml", "utf8")) as object];
  const states = new Map<string, string>();
  await replayRecording(
    { recording, commits: [], notifications },
    ({ request }) => states.set(request.url, (request.body as { state: string }).state),
    (problem) => expect.unreachable(problem),
  );
  expect([...states.values()]).toEqual(["STOPPED", "FAILED", "STOPPED", "FAILED", "SUCCESSFUL"]);
});
