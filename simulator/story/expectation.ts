import { demoNames, type DemoWorld } from "../demo-world.ts";
import { kinds as demoKinds } from "../world/kubernetes-kind.ts";
import { slackText } from "./slack-message.ts";

/** Something that must be visible in the worlds before a story continues. */
export interface Expectation {
  /** Describes the expectation, for the error after a timeout. */
  readonly text: string;
  holds(world: DemoWorld): boolean;
}

export const statusContext = `fleet/${demoNames.namespace}/${demoNames.gitRepo}`;

/** The text of a success that names exactly these apps, with or without their versions, in both stages. */
export function deployed(...apps: readonly string[]): RegExp {
  return new RegExp(
    `^(?:A change to )?${apps.map((it) => `${it}(?: [\\d.]+| \\(version [\\d.]+\\))?`).join("(?:, | and )")} (?:is |are )?deployed to staging and production`,
  );
}

/** GitHub shows this status on the commit, for the demo's GitRepo. */
export function expectStatus(sha: string, state: string, description: RegExp): Expectation {
  return {
    text: `the status of ${sha.slice(0, 7)} is ${state}, ${description.source}`,
    holds: ({ gitHub }) => {
      const status = gitHub.latestStatuses(demoNames.repository, sha).get(statusContext);
      return status?.state === state && description.test(status.description ?? "");
    },
  };
}

/** The pull request has exactly one comment apart from those that announce a failure, and it matches `words`. */
export function expectComment(number: number, words: RegExp): Expectation {
  return {
    text: `one comment on #${number} says ${words.source}`,
    holds: ({ gitHub }) => {
      const comments = gitHub.comments(demoNames.repository, number).filter(({ body }) => announcementOf(body) === "");
      return comments.length === 1 && words.test(comments[0]?.body ?? "");
    },
  };
}

/** Exactly one comment on the pull request announces a failure, and it matches `words`. */
export function expectAnnouncement(number: number, words: RegExp): Expectation {
  return {
    text: `one announcement on #${number} says ${words.source}`,
    holds: ({ gitHub }) => {
      const texts = gitHub.comments(demoNames.repository, number).flatMap(({ body }) => announcementOf(body) || []);
      return texts.length === 1 && words.test(texts[0] ?? "");
    },
  };
}

/** The line of a comment that announces a failure; "" for any other comment. */
export function announcementOf(comment: string): string {
  return /^<!-- signalman:v1 \S+%2Ffailure -->\n(?:<!--.*\n)*(.*)/.exec(comment)?.[1] ?? "";
}

/** A message in Slack matches `words`. */
export function expectChat(words: RegExp): Expectation {
  return {
    text: `a message in Slack says ${words.source}`,
    holds: ({ slack }) => slack.accepted().some(({ body }) => words.test(slackText(body))),
  };
}

/** The receiver has accepted this event about this commit. */
export function expectEvent(type: string, sha: string): Expectation {
  return {
    text: `the receiver got ${type} for ${sha.slice(0, 7)}`,
    holds: ({ receiver }) =>
      receiver.accepted().some(({ body }) => {
        const event = eventOf(body);
        return event?.type === type && event.data.commit === sha;
      }),
  };
}

/** The newest App event that the receiver has accepted has this type, and is about only this app. */
export function expectAppEvent(type: string, app: string): Expectation {
  return {
    text: `the receiver got ${type} for ${app}`,
    holds: ({ receiver }) => {
      const events = receiver.accepted().map(({ body }) => eventOf(body));
      const newest = events.findLast((it) => it?.type.startsWith("App"));
      return newest?.type === type && newest.data.apps?.map((it) => it.name).join() === app;
    },
  };
}

/** The receiver has rejected a request with 503. */
export function expectTurnedAway(): Expectation {
  return {
    text: "the receiver turned a request away",
    holds: ({ receiver }) => receiver.requests.some(({ status }) => status === 503),
  };
}

/** Fleet shows this commit on the GitRepo. */
export function expectFleetShows(sha: string): Expectation {
  return {
    text: `Fleet shows ${sha.slice(0, 7)}`,
    holds: (world) => shownByFleet(world)?.commit === sha,
  };
}

/** Exactly `count` clusters really run the commit's content. */
export function expectClusters(sha: string, count: number): Expectation {
  return {
    text: `${count} clusters hold ${sha.slice(0, 7)}`,
    holds: (world) => world.clustersWith(sha) === count,
  };
}

/** The commit and readiness in the GitRepo's current status; null until it has a status. */
export function shownByFleet({ objects }: DemoWorld): { commit: string; isReady: boolean } | null {
  const object = objects.find(demoKinds.gitRepo, { namespace: demoNames.namespace, name: demoNames.gitRepo });
  const status = object?.status as GitRepoClaims | undefined;
  if (status === undefined) return null;
  const ready = status.conditions?.find(({ type }) => type === "Ready");
  return { commit: status.commit ?? "", isReady: ready?.status === "True" };
}

interface GitRepoClaims {
  readonly commit?: string;
  readonly conditions?: readonly { readonly type: string; readonly status: string }[];
}

/** The fields of a `format: event` body (docs/reference/webhooks.md) that stories read. */
export interface EventBody {
  readonly type: string;
  readonly stream: string;
  readonly sequence: number;
  readonly data: { readonly commit: string; readonly summary: string; readonly apps?: readonly { readonly name: string }[] };
}

/** null if the body is not JSON. */
export function eventOf(body: string): EventBody | null {
  try {
    return JSON.parse(body) as EventBody;
  } catch {
    return null;
  }
}
