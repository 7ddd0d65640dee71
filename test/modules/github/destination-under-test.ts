import { createAppAuth } from "@octokit/auth-app";
import { Octokit } from "@octokit/rest";
import { gitHubUnderTest, silentLog, type GitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import type { CommentRow } from "../../../src/core/message/comment/comment-row.ts";
import type { Message } from "../../../src/core/message/message.ts";
import type { DestinationConfig } from "../../../src/core/notification/rule.ts";
import type { Attempt, DestinationIo } from "../../../src/destinations/destination.ts";
import { SlotMemories } from "../../../src/engine/slot-memories.ts";
import { sampleRule } from "../../support/samples/rollout.ts";
import type { GitHubRepository } from "../../../src/hosts/github/github-host.ts";
import { hostThrough } from "./host-of.ts";

export const acmeShop = { host: "github.com", owner: "acme", name: "shop" } as const;
export const testInstance = { name: "", cluster: "0b6a6f8e-5f5b-4a3e-9f63-1d1f2c5a7e11", shard: "" } as const;
export const neverAborted = new AbortController().signal;

/** The token's user, who is the author of our comments and statuses. */
export const botLogin = "ada";

/** A destination's environment: a simulated GitHub behind a real Octokit, and the memory of one process. */
export interface DestinationUnderTest {
  readonly github: GitHubUnderTest;
  /** Clears the process's memory of every slot. */
  restart(): void;
  io(
    fields?: Partial<Omit<DestinationIo, "host">> & { github?: () => Promise<Octokit>; login?: string },
  ): DestinationIo<GitHubRepository>;
  close(): Promise<void>;
}

/** With `asApp`, acts as the installed App, which is required to write check runs. Otherwise acts as a user with a token. */
export async function destinationUnderTest({ asApp = false } = {}): Promise<DestinationUnderTest> {
  const github = await gitHubUnderTest();
  const octokit = asApp ? appOctokit(github) : github.octokit();
  let slots = new SlotMemories();
  const unexpected = () => Promise.reject(new Error("a GitHub destination needs no such thing"));
  return {
    github,
    restart: () => {
      slots = new SlotMemories();
    },
    io: ({ github: connect = async () => octokit, login, ...fields } = {}) => ({
      host: hostThrough(connect, login ?? (asApp ? github.world.installations.app.bot.login : botLogin)),
      http: unexpected,
      readSecret: unexpected,
      now: () => github.world.now(),
      withSlot: (slot, work) => slots.withSlot(slot, work),
      getRows: (): readonly CommentRow[] => [],
      ...fields,
    }),
    close: () => github.close(),
  };
}

function appOctokit({ world, url }: GitHubUnderTest): Octokit {
  const { app, privateKey } = world.installations;
  const auth = { appId: app.id, privateKey, installationId: world.install("acme/shop").id };
  return new Octokit({ baseUrl: url, log: silentLog, authStrategy: createAppAuth, auth });
}

/** One attempt to deliver a message to a destination with this config. */
export function attemptOf<Config extends DestinationConfig>(
  config: Config,
  message: Message,
  fields: Partial<Attempt<Config>> = {},
): Attempt<Config> {
  return {
    rule: sampleRule(config.type),
    config,
    message,
    stream: "a stream",
    instance: testInstance,
    repository: acmeShop,
    verify: false,
    ...fields,
  };
}
