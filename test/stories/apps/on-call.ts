import type { HttpRequest, HttpResponse } from "../../../src/http/request.ts";
import { getFailingApps } from "../../../src/core/reconcile/failing-apps.ts";
import { SlackWorld } from "../../../simulator/world/slack.ts";
import { bundles, type EstateOptions, startEstate } from "../bundles/estate.ts";
import { copiedSpec, type RecipeSpec, recipeSpec } from "../../support/samples/recipe.ts";

/** Longer than a check-in, the deadline for Pods and the wait for other apps together. */
export const failsMs = 1_800_000;

/** What PagerDuty stores. A trigger pages only if its key has no open alert. */
export interface Alert {
  readonly key: string;
  /** The summary and the time of the trigger that paged. */
  readonly summary: string;
  readonly openedMs: number;
  /** The apps that its triggers have named, each with the time of its last trigger. */
  readonly apps: Map<string, number>;
  /** The same for each GitRepo. The key of a shared alert names only one of them. */
  readonly gitRepos: Map<string, Map<string, number>>;
  /** A failed Job has no bundle, so a joined trigger names only its source. By source: how many more had the same app. */
  readonly unnamedJobs: Map<string, number>;
  isOpen: boolean;
}

/** A request that a receiver has processed, once for each `webhook-id`. */
export interface Post {
  readonly path: string;
  readonly body: Record<string, unknown>;
}

/** A recipe as it is shipped, with its requests going to the path of its name. */
export function shipped(name: string, changes: object = {}) {
  return redirected(name, recipeSpec(name), changes);
}

/** The same for a copy of a recipe that has its own template. */
export function copied(name: string, changes: object = {}) {
  return redirected(name, copiedSpec(name), changes);
}

function redirected(name: string, spec: RecipeSpec, changes: object) {
  const [{ webhook, ...destination }] = spec.destinations;
  const { urlSecretRef: _url, auth: _auth, ...kept } = webhook;
  const mentions = { author1: "U1", author2: "U2", author3: "U3" };
  const url = name === "slack-one-message" ? "https://slack.com/api/chat.postMessage" : `https://receiver.example.com/${name}`;
  return {
    ...spec,
    targetsFrom: "team",
    destinations: [{ ...destination, webhook: { ...kept, url, mentions }, ...changes }],
  };
}

/** Matches the cause in a message about a failure or a manual edit on clusters. It does not match Fleet's own errors. */
const clustersCause = /^(❌ [^·]*?|⚠️ [^·]* changed outside git [^·]*?) · (?!Fleet |Not deployed in time)[^·]*?(?= · |$)/;

/** The paging recipe as it was copied from 0.2.0, which also pages for an edit. */
export function copiedPager() {
  const copy = copied("pagerduty", { when: "rollout.failure != null || endsFailure" });
  copy.destinations[0]!.webhook.url = "https://receiver.example.com/copied";
  return copy;
}

/** Makes a Notification invalid, as a user might when muting an app in a hurry. */
export function withTypo(spec: object): object {
  const chat = {
    name: "chat",
    events: ["AppFailed"],
    when: 'app.nmae != "old"',
    webhook: { url: "https://receiver.example.com/chat" },
  };
  return { ...spec, destinations: [chat] };
}

/** The files of apps that run their version 1. */
export function apps(...names: readonly string[]) {
  return bundles(Object.fromEntries(names.map((it) => [`apps/${it}`, `acme/${it}:1`])));
}

/** A recipe that does not inherit any targets, as in the README. */
export function plain(spec: { readonly targetsFrom: string }): object {
  const { targetsFrom: _targetsFrom, ...rest } = spec;
  return rest;
}

export type OnCall = Awaited<ReturnType<typeof startOnCall>>;

/** An estate with the stages staging (c1) and prod (c2), a chat and a pager. */
export async function startOnCall(
  options: EstateOptions & { exportsApps?: boolean },
  notifications: Record<string, object> = {},
) {
  const estate = await startEstate({ hasStages: true, ...options });
  const { stage, placeOf } = estate;
  stage.exportsApps = options.exportsApps === true;
  if (stage.exportsApps) await stage.restart();
  const [posts, alerts, ids, slack] = [[] as Post[], [] as Alert[], new Set<string>(), new SlackWorld()];
  /** The alerts of `copiedPager`. */
  const copiedAlerts: Alert[] = [];
  const carryOut = ({ url, headers, body }: HttpRequest): HttpResponse => {
    const { pathname: path, host } = new URL(url);
    const post = { path, body: JSON.parse(body) as Post["body"] };
    if (path === "/pagerduty" || path === "/copied") page(path === "/copied" ? copiedAlerts : alerts, post.body, estate.now());
    if (!ids.has(headers["webhook-id"]!)) posts.push(post);
    ids.add(headers["webhook-id"]!);
    return {
      status: 200,
      headers: {},
      body: JSON.stringify(host === "slack.com" ? slack.call(path, body) : { number: posts.length }),
    };
  };
  stage.receiver = (request, take) => (request.url === stage.receiverUrl ? take() : carryOut(request));
  for (const [name, spec] of Object.entries({ slack: shipped("slack"), pagerduty: shipped("pagerduty"), ...notifications }))
    await stage.notify(name, spec);
  const read = new Set<Post>();
  /** The posts to a path that this function has not returned yet. */
  const newPosts = (path: string) => posts.filter((it) => it.path === path && !read.has(it) && read.add(it)).map((it) => it.body);
  return {
    ...estate,
    posts,
    alerts,
    copiedAlerts,
    slack,
    carryOut,
    newPosts,
    /** The new messages, with their mentions and without their causes. */
    chat: (path = "/slack") =>
      newPosts(path)
        .map((it) => [String(it["text"]).replace(clustersCause, "$1"), ...(JSON.stringify(it).match(/<@\w+>/g) ?? [])].join(" "))
        .sort(),
    openAlerts: (among = alerts) =>
      among
        .flatMap((it) => (it.isOpen ? it.key.replace("fleet/fleet-default/house/", "").replace("house-apps-", "") : []))
        .sort(),
    setHealthy: (app: string, cluster: string, isHealthy: boolean) => stage.fleet.setHealthy(placeOf(app, cluster), isHealthy),
    setWhole: (app: string, cluster: string, isWhole: boolean) => stage.fleet.setWhole(placeOf(app, cluster), isWhole),
    deleteWorkload: (app: string, cluster: string) => stage.fleet.deleteWorkload(placeOf(app, cluster)),
    /** The series of the gauge, as "prod pay down". */
    gauge: () =>
      getFailingApps(stage.state)
        .apps.map((it) => `${it.stage} ${it.name} ${it.harm}`)
        .sort(),
    pass: (ms = failsMs) => stage.pass(ms),
  };
}

export interface Page {
  readonly event_action: string;
  readonly dedup_key: string;
  readonly payload: {
    readonly summary: string;
    readonly source: string;
    readonly custom_details: { readonly apps: readonly { name: string; bundle: string }[] };
  };
}

/** The apps of a trigger, each with its GitRepo; none for a resolve. */
export function pagedApps({ event_action: action, payload }: Page) {
  return (action === "trigger" ? payload.custom_details.apps : []).map(({ name, bundle }) => ({
    name,
    gitRepo: bundle.split("-apps-")[0] || payload.source.split("/").at(-1)!,
  }));
}

function page(alerts: Alert[], body: Post["body"], now: number): void {
  const { event_action: action, dedup_key: key, payload } = body as unknown as Page;
  if (action === "trigger" && !alerts.some((it) => it.key === key && it.isOpen))
    alerts.push({
      key,
      summary: payload.summary,
      openedMs: now,
      apps: new Map(),
      gitRepos: new Map(),
      unnamedJobs: new Map(),
      isOpen: true,
    });
  const open = alerts.find((it) => it.key === key && it.isOpen);
  const named = pagedApps(body as unknown as Page);
  for (const { name, gitRepo } of named) {
    const more = named.filter((it) => it.name === name && it.gitRepo === gitRepo).length - 1;
    if (more > 0) open?.unnamedJobs.set(gitRepo, more);
    open?.apps.set(name, now);
    open?.gitRepos.set(gitRepo, new Map(open.gitRepos.get(gitRepo)).set(name, now));
  }
  if (action === "resolve" && open !== undefined) open.isOpen = false;
}
