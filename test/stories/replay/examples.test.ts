import { describe, expect, test } from "vitest";
import { replayCommand } from "../../../src/commands/replay.ts";
import type { ReplayedRequest } from "../../../src/commands/replay/replay-recording.ts";
import { examples, type Played, playBesideInstall, textOf } from "../../repository/docs/beside-install.ts";
import { runCommand } from "../../repository/docs/run-command.ts";

interface Body {
  readonly body?: string;
  readonly context?: string;
  readonly state?: string;
  readonly event_type?: string;
  readonly client_payload?: { readonly data: Readonly<Record<string, unknown>> };
}

const bodyOf = ({ request }: ReplayedRequest) => request.body as Body;
const exampleOf = (file: string) => examples.find((it) => it.file === file)?.text ?? "";
const greenContexts = ({ requests }: Played) =>
  new Set(requests.map(bodyOf).flatMap((it) => (it.state === "success" ? (it.context ?? []) : [])));

/** The guide's stages inherit these destinations from the install. Alone, or under another name, they need their own. */
const stagesWithDestinations = `${exampleOf("docs/guide/stages.md")}
  destinations:
    - { name: status, github: { commitStatus: { scope: apps } } }
    - { name: pr, github: { pullRequestComment: {} } }
`;

/** Finds problems that a reader who copied the example would have. */
function faultsOf({ requests, problems }: Played): readonly string[] {
  // A webhook may post any number of comments on its own issue.
  const marked = requests.filter((it) => bodyOf(it).body?.startsWith("<!-- signalman:"));
  const commented = marked.map((it) => it.request.url).filter((it) => it.endsWith("/comments"));
  const deployed = requests.filter((it) => bodyOf(it).event_type === "deployed");
  return [
    ...problems,
    ...(commented.length === 0 ? ["no comment"] : []),
    ...(new Set(commented).size < commented.length ? ["a second comment"] : []),
    ...(deployed.some((it) => it.event === "GitRepoFailed") ? ["a failure is dispatched as deployed"] : []),
  ];
}

/** The example for somebody else's repository is meant to write nothing. */
const isExcluding = ({ text }: { text: string }) => text.includes("{ name: pr, suspend: true }");

test("the override for somebody else's repository stops every write to it", async () => {
  const example = examples.find(isExcluding);
  const { requests, problems } = await playBesideInstall(example?.text ?? "", "failure");
  expect([requests, problems]).toEqual([[], []]);
});

test.each(examples.filter((it) => !isExcluding(it)))("$file:$line works together with the README's install", async ({ text }) => {
  expect(faultsOf(await playBesideInstall(text, "failure"))).toEqual([]);
});

test("detects a dispatch that reports a failure as deployed", async () => {
  const text = exampleOf("docs/recipes/github-actions.yaml").replace(/ +events: .*\n/, "");
  expect(faultsOf(await playBesideInstall(text, "failure"))).toEqual(["a failure is dispatched as deployed"]);
});

describe("the stages under a different name", () => {
  const renamed = stagesWithDestinations.replace("name: deployments", "name: stages");

  test("duplicate the comment, but cause no status conflict while every cluster is in a target", async () => {
    expect(faultsOf(await playBesideInstall(renamed, "failure"))).toEqual(["a second comment"]);
  });

  test("produce one comment if they override the install", async () => {
    expect(faultsOf(await playBesideInstall(`${renamed}  overrides: deployments\n`, "failure"))).toEqual([]);
  });

  test("conflict on the status of a cluster outside all targets, and the error gives the name to use", async () => {
    const { problems } = await playBesideInstall(renamed.replace("env: staging", "env: test"), "failure");
    expect(problems).toEqual([expect.stringMatching(/set "overrides: deployments".*\[ContextConflict\]/)]);
  });
});

test("the workflow of the Actions recipe checks out the commit that runs, also after a rollback", async () => {
  const recipe = exampleOf("docs/recipes/github-actions.yaml");
  const [, expression = ""] = /ref: "\$\{\{ (.*) \}\}"/.exec(recipe) ?? [];
  const fields = expression.split(" || ").map((it) => it.replace("github.event.client_payload.data.", ""));
  const { requests, commits } = await playBesideInstall(recipe, "rollback");
  const payloads = requests.flatMap((it) => bodyOf(it).client_payload ?? []);
  const [older, newer] = commits;
  expect(payloads.map(({ data }) => fields.map((it) => data[it]).find(Boolean))).toEqual([older, newer, older, newer]);
});

test("the contexts that waiting.md waits for are written: by the install, and by the stages", async () => {
  const page = textOf("docs/guide/waiting.md");
  const [, inWorkflow] = /^ +context: (.*)$/m.exec(page) ?? [];
  const [, ofStage] = /`(fleet\/fleet-default\/\w+ \(\w+\))`/.exec(page) ?? [];
  expect(greenContexts(await playBesideInstall("", "failure"))).toContain(inWorkflow);
  expect(greenContexts(await playBesideInstall(exampleOf("docs/guide/stages.md"), "failure"))).toContain(ofStage);
});

test.each(examples.filter(({ file }) => file.startsWith("docs/recipes/")))(
  "neither the install nor $file reports a commit that changes nothing",
  async ({ text }) => {
    const { requests, commits } = await playBesideInstall(text, "unchanged");
    expect(new Set(requests.map((it) => it.commit))).toEqual(new Set(commits.slice(0, 1)));
  },
);

test.each([
  ["red-or-pending", "nopath", "then could not apply this commit"],
  ["red-or-pending", "badtag", "Pods are not ready"],
  ["red-or-pending", "depmiss", "does not exist on the cluster"],
  ["red-or-pending", "ttl", "drop its ttlSecondsAfterFinished"],
  ["red-or-pending", "hpa", "see fleet-agent's log"],
  ["stages", "canaryval", "held back behind partition staging"],
  ["stages", "canaryraw", "held back because staging failed"],
])("%s.md quotes what the guide's stages report in the recording %s: %s", async (page, name, words) => {
  const path = `test/recordings/stages/${name}`;
  const args = [`${path}.jsonl.gz`, "--commits", `${path}.commits.jsonl`, "--github-confirms", "--notification", "-"];
  const { stdout } = await runCommand(replayCommand, args, stagesWithDestinations);
  expect(textOf(`docs/guide/${page}.md`)).toContain(words);
  expect(stdout.match(/"description":.*/g)?.join("\n")).toContain(words);
});

test("targetsFrom gives a recipe a message for each of the team's stages", async () => {
  const line = "  targetsFrom: deployments\n";
  const both = `${exampleOf("docs/guide/stages.md")}\n---\n${exampleOf("docs/recipes/slack.yaml")}${line}`;
  const { requests, problems } = await playBesideInstall(both, "failure");
  const stages = requests
    .filter((it) => it.destination === "slack")
    .flatMap((it) => /^✅ shop is deployed to (\w+)/.exec((it.request.body as { text?: string }).text ?? "")?.[1] ?? []);
  expect([problems, new Set(stages)]).toEqual([[], new Set(["staging", "prod"])]);
});
