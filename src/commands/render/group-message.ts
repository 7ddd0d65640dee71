import { resolveRepositoryGroup } from "../../core/group/repository-group.ts";
import type { Message } from "../../core/message/message.ts";

/** Turns a GitRepo's message into a group message. The other members are unknown, so the group has only this GitRepo. */
export function toGroupMessage(message: Message): Message {
  const { gitRepo, rollout } = message;
  const namesIf = (isTrue: boolean) => (isTrue ? [gitRepo.name] : []);
  const [isReady, isFailed] = [rollout.phase === "ready", rollout.phase === "failed"];
  return {
    ...message,
    gitRepo: { ...gitRepo, name: resolveRepositoryGroup({ ...gitRepo, shard: "" }, () => []).name },
    rollout: {
      ...rollout,
      gitRepos: {
        total: 1,
        ready: isReady ? 1 : 0,
        failed: isFailed ? 1 : 0,
        failedNames: namesIf(isFailed),
        waitingNames: namesIf(!isReady && !isFailed),
      },
    },
  };
}
