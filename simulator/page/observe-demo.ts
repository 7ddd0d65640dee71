import { demoNames, type DemoWorld } from "../demo-world.ts";
import { eventOf, shownByFleet } from "../story/expectation.ts";
import type { PullRequest } from "../world/github-pull-request.ts";
import { slackTexts } from "../story/slack-message.ts";
import { manifestWorkloads } from "../world/manifest-workloads.ts";
import { commentNodes } from "./comment-nodes.ts";
import type {
  ChatMessageView,
  ClusterView,
  CommitView,
  DemoView,
  FleetView,
  PullRequestView,
  StatusView,
  WebhookView,
} from "./demo-view.ts";
import { gateContext } from "../story/gate-step.ts";
import { headOf, type Observed, pinnedTo, statusesOf, subjectOf } from "./observed.ts";
import { observePromises, observeWords } from "./observe-promises.ts";

/** How many of the newest entries the page shows. Users would not read more. */
const shown = { commits: 12, pullRequests: 12, chat: 12, webhooks: 12 } as const;

/** Builds everything that the page shows from the current state of the worlds. */
export function observeDemo(observed: Observed): DemoView {
  const { world, product, step, explanation, startMs } = observed;
  const head = headOf(world);
  return {
    atMs: world.gitHub.now() - startMs,
    step,
    boardUrl: observed.boardUrl,
    commits: commits(observed),
    fleet: fleet(world),
    clusters: demoNames.clusters.map((name) => cluster(world, name)),
    pullRequests: world.repository
      .pullRequests()
      .slice(-shown.pullRequests)
      .toReversed()
      .map((it) => pullRequest(observed, it)),
    chat: chat(observed),
    webhooks: webhooks(observed),
    words: observeWords(observed),
    promises: observePromises(observed),
    world: {
      isGitHubUp: world.gitHub.outage === "up",
      isReceiverUp: world.receiver.behaviour.kind === "ok",
      isBroken: world.isBroken(head),
      pid: product.opsUrl === "" ? 0 : product.pid,
      explanation,
    },
  };
}

function commits({ world, startMs }: Observed): readonly CommitView[] {
  const head = headOf(world);
  const onBranch = new Set<string>();
  for (let sha: string | undefined = head; sha !== undefined; sha = world.repository.git.lookup(sha)?.parents[0])
    onBranch.add(sha);
  const pullRequests = world.repository.pullRequests();
  return world
    .commits()
    .slice(-shown.commits)
    .toReversed()
    .map((sha) => ({
      sha,
      subject: subjectOf(world, sha),
      // git stores whole seconds, so the first commit can seem up to a second older than the demo.
      atMs: Math.max(0, (world.repository.git.lookup(sha)?.committedMs ?? startMs) - startMs),
      pullRequest: pullRequests.find(({ mergeCommitSha }) => mergeCommitSha === sha)?.number ?? null,
      isHead: sha === head,
      isOnBranch: onBranch.has(sha),
      status: ownStatusOf(world, sha),
      gate: statusesOf(world, sha).find((it) => it.context === gateContext) ?? null,
    }));
}

/** The commit's status other than the gate. */
function ownStatusOf(world: DemoWorld, sha: string): StatusView | null {
  return statusesOf(world, sha).find((it) => it.context !== gateContext) ?? null;
}

function fleet(world: DemoWorld): FleetView {
  const { commit = "", isReady = false } = shownByFleet(world) ?? {};
  return { commit, isReady, pinnedTo: pinnedTo(world) ?? "" };
}

function cluster(world: DemoWorld, name: (typeof demoNames.clusters)[number]): ClusterView {
  const live = pinnedTo(world) === null ? [] : [...world.fleet.runs(name, demoNames.gitRepo).values()];
  const workloads = live.flatMap(({ manifest }) => manifestWorkloads(manifest));
  const apps = workloads.map((it) => `${it.name} ${it.image.split(":").at(-1)}`).toSorted();
  const behind = world.appsBehind(name, fleet(world).commit);
  const known = { name, stage: demoNames.stages[name], apps, behind };
  if (!world.fleet.isOnline(name)) return { ...known, state: "offline" };
  if (live.some(({ isHealthy, isWhole }) => !isHealthy || !isWhole)) return { ...known, state: "unhealthy" };
  return { ...known, state: live.length > 0 && behind.length === 0 ? "healthy" : "behind" };
}

function pullRequest({ world, startMs }: Observed, it: PullRequest): PullRequestView {
  const { number, title, author, headSha, mergeCommitSha } = it;
  return {
    number,
    title,
    author: author.login,
    mergeCommitSha,
    mergeStatus: mergeCommitSha === null ? null : ownStatusOf(world, mergeCommitSha),
    statuses: statusesOf(world, headSha),
    comments: world.gitHub.comments(demoNames.repository, number).map(({ author, body, createdMs, updatedMs }) => ({
      author: author.login,
      isEdited: updatedMs > createdMs,
      atMs: updatedMs - startMs,
      body: commentNodes(body),
    })),
  };
}

function chat({ world, startMs }: Observed): readonly ChatMessageView[] {
  const newest = world.slack.accepted().slice(-shown.chat);
  return newest.map(({ atMs, body }) => ({ atMs: atMs - startMs, texts: slackTexts(body) }));
}

function webhooks({ world, startMs }: Observed): readonly WebhookView[] {
  const newest = world.receiver.requests.slice(-shown.webhooks).toReversed();
  return newest.map(({ atMs, status, headers, body }) => {
    const event = eventOf(body);
    return {
      id: headers["webhook-id"] ?? "",
      atMs: atMs - startMs,
      status,
      type: event?.type ?? "",
      sequence: event?.sequence ?? 0,
      summary: event?.data.summary ?? "",
      body,
    };
  });
}
