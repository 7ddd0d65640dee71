import type { HttpRequest, HttpResponse } from "../../../src/http/request.ts";

/** No request leaves the process: the stage hands each one to `Pager`. */
export const urls = {
  us: "https://events.pagerduty.com/v2/enqueue",
  eu: "https://events.eu.pagerduty.com/v2/enqueue",
  secret: "https://pager.example.com/v2/enqueue",
  mistyped: "https://events.pagerduty.com/v2/enqeue",
  chat: "https://chat.example.com/hook",
};

/** A request that the pager has accepted. */
export interface PagerEvent {
  readonly ms: number;
  /** The region and the service, as "us/platform". */
  readonly receiver: string;
  readonly key: string;
  readonly action: "trigger" | "resolve";
  /** The apps or clusters that a trigger names. */
  readonly names: readonly string[];
}

interface Body {
  readonly routing_key?: string;
  readonly event_action: PagerEvent["action"];
  readonly dedup_key: string;
  readonly payload: {
    readonly summary: string;
    readonly source: string;
    readonly custom_details: { readonly apps: readonly { readonly name: string }[] };
  };
}

/** PagerDuty's Events API at three URLs, and a chat that accepts everything. */
export class Pager {
  readonly events: PagerEvent[] = [];
  /** The service of each routing key. A rotation adds a key for the same service. */
  readonly services = new Map<string, string>();
  isDown = false;

  receive({ url, body }: HttpRequest, ms: number): HttpResponse {
    if (url === urls.chat) return respond(200);
    const region = (["us", "eu", "secret"] as const).find((it) => urls[it] === url);
    if (region === undefined) return respond(404);
    if (this.isDown) return respond(503);
    const { routing_key: routingKey = "", event_action: action, dedup_key: key, payload } = JSON.parse(body) as Body;
    const service = this.services.get(routingKey);
    if (service === undefined || !["trigger", "resolve"].includes(action) || !key) return respond(400);
    this.events.push({
      ms,
      receiver: `${region}/${service}`,
      key,
      action,
      names: action === "trigger" ? readNames(payload) : [],
    });
    return respond(202);
  }
}

function respond(status: number): HttpResponse {
  return { status, headers: {}, body: "" };
}

function readNames({ summary, source, custom_details: { apps } }: Body["payload"]): readonly string[] {
  const isAboutClusters = /\/c\d$/.test(source);
  return [...new Set(isAboutClusters ? summary.match(/\bc\d\b/g) : apps.map((it) => it.name))];
}
