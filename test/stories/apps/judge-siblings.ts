// Checks what joining must not change: each app is reported, in order, and an alert stays open until its last app recovers. It
// reads what the chat and the pager got, and imports no product code.
import type { Page, Post } from "./on-call.ts";

/** An app can be down while its GitRepo is blocked. Each has messages and an alert of its own. */
export type Trouble = `${string} is ${"down" | "blocked"}`;

/** What happened, in order. A repeated request is listed each time. */
export type Happening =
  | ({ readonly kind: "request" } & Post)
  | { readonly kind: "merge"; readonly number: number; readonly apps: readonly string[]; readonly down: readonly string[] }
  | { readonly kind: "repair"; readonly troubles: readonly Trouble[] }
  | { readonly kind: "rest"; readonly troubles: readonly Trouble[] };

export function judgeSiblings(apps: readonly string[], happenings: readonly Happening[]): readonly string[] {
  const pager = new Pager();
  return [
    ...judgeChanges(apps, happenings),
    ...apps.flatMap((app) => [...judgeTroubles(app, happenings)]),
    ...happenings.flatMap((it) => pager.judge(it)),
  ];
}

/** The text of a chat message that names the app; else empty. A name in the cause, as in `cart/main`, does not count. */
function textAbout(app: string, it: Happening): string {
  const text = it.kind === "request" && it.path === "/slack" ? String(it.body["text"]) : "";
  return new RegExp(` ${app}(?:[ ,;]|$)`).test(text) ? text : "";
}

/** What the chat has reported about one app's changes. The change #3 has the title "Change 3". */
class Changes {
  /** The newest change that a message has cited. */
  told = 0;
  readonly #own = [0];
  /** The newest change that came while the app was down, and the newest of those that a failure has followed. */
  #cameWhileDown = 0;
  #failedWith = 0;

  noteMerge(number: number, isDown: boolean): void {
    this.#own.push(number);
    if (isDown) this.#cameWhileDown = number;
  }

  /** A failure that began before a change does not cite that change. */
  get unheard(): number | undefined {
    const last = this.#own.at(-1)!;
    return last === this.told || last === this.#failedWith ? undefined : last;
  }

  /**
   * Returns what is wrong with a message. A message about several changes counts as one about the newest. Changes in `ofOthers`
   * are ignored.
   */
  hear(app: string, text: string, ofOthers: readonly number[]): string | undefined {
    if (text.startsWith("❌") && !text.includes("charts.example.com")) this.#failedWith = this.#cameWhileDown;
    const cited = this.#own.findLast((number) => text.includes(`Change ${number} by`) && !ofOthers.includes(number));
    if (cited === undefined) return text.includes(" deployed ") ? `${app} is told with none of its changes: ${text}` : undefined;
    // A message lists only its first three changes.
    const newest = / · and \d+ more$/.test(text) ? this.#own.at(-1)! : cited;
    if (newest < this.told) return `out of order: ${app} is told of #${newest} after #${this.told}`;
    this.told = newest;
    return undefined;
  }
}

function* judgeChanges(apps: readonly string[], happenings: readonly Happening[]): Iterable<string> {
  const all = apps.map((app) => ({ app, changes: new Changes() }));
  for (const it of happenings) {
    const named = all.filter(({ app }) => textAbout(app, it) !== "");
    for (const { app, changes } of all) {
      if (it.kind === "merge" && it.apps.includes(app)) changes.noteMerge(it.number, it.down.includes(app));
      if (it.kind === "rest" && changes.unheard !== undefined) yield `a change is unheard: #${changes.unheard} of ${app}`;
    }
    for (const { app, changes } of named) {
      const text = textAbout(app, it);
      // An outage cites the last change of each app that it may have caused, although other apps have gone past that change.
      const others = text.includes(" degraded ") ? named.filter((other) => other.app !== app) : [];
      const fault = changes.hear(
        app,
        text,
        others.map((other) => other.changes.told),
      );
      if (fault !== undefined) yield fault;
    }
  }
}

/** In a steady state, the last message about an app matches its actual state. */
function* judgeTroubles(app: string, happenings: readonly Happening[]): Iterable<string> {
  const told = { down: false, blocked: false };
  for (const it of happenings) {
    const text = textAbout(app, it);
    if (/^(?:❌|✅|▶️)/.test(text)) told[/^▶️|charts\.example\.com/.test(text) ? "blocked" : "down"] = text.startsWith("❌");
    if (it.kind !== "rest") continue;
    for (const harm of ["down", "blocked"] as const)
      if (told[harm] !== it.troubles.includes(`${app} is ${harm}`))
        yield `${told[harm] ? "the chat still says" : "the chat has not heard"} that ${app} is ${harm}`;
  }
}

/** A failure that gets worse opens another alert, and its earlier alerts stay open until the recovery. */
function escalates(key: string, earlier: string): boolean {
  const [[base, level = 0], [earlierBase, earlierLevel = 0]] = [key.split("+worse"), earlier.split("+worse")];
  return base === earlierBase && Number(level) > Number(earlierLevel);
}

class Pager {
  readonly #open = new Set<string>();
  /** The key of each problem's last trigger. */
  readonly #keys = new Map<Trouble, string>();
  /** Since the last steady state: the problems that may have been resolved, and the keys that paged. */
  readonly #repaired = new Set<Trouble>();
  readonly #called = new Set<string>();
  #atLastRest: readonly Trouble[] = [];

  judge(it: Happening): readonly string[] {
    if (it.kind === "rest") return [...this.#rest(it.troubles)];
    if (it.kind === "repair") for (const trouble of it.troubles) this.#repaired.add(trouble);
    if (it.kind !== "request" || it.path !== "/pagerduty") return [];
    const page = it.body as unknown as Page;
    if (page.event_action === "resolve") return [...this.#resolve(page.dedup_key)];
    this.#trigger(page);
    return [];
  }

  #trigger({ dedup_key: key, payload }: Page): void {
    if (!this.#open.has(key)) this.#called.add(key);
    this.#open.add(key);
    for (const { name, bundle } of payload.custom_details.apps) this.#keys.set(`${name} is ${bundle ? "down" : "blocked"}`, key);
  }

  *#resolve(ended: string): Iterable<string> {
    this.#open.delete(ended);
    for (const [trouble, key] of this.#keys)
      if (key === ended && !this.#repaired.has(trouble)) yield `an alert ends while ${trouble}: ${key}`;
  }

  *#rest(troubles: readonly Trouble[]): Iterable<string> {
    for (const trouble of this.#keys.keys()) if (!troubles.includes(trouble)) this.#keys.delete(trouble);
    for (const trouble of troubles) {
      const key = this.#keys.get(trouble) ?? "";
      if (!this.#open.has(key)) yield `no alert: ${trouble}`;
      else if (!this.#atLastRest.includes(trouble) && !this.#called.has(key)) yield `nobody was called: ${trouble}, under ${key}`;
    }
    const isInUse = (key: string) => [...this.#keys.values()].some((it) => it === key || escalates(it, key));
    for (const key of this.#open) if (!isInUse(key)) yield `an alert is left open: ${key}`;
    this.#atLastRest = troubles;
    this.#repaired.clear();
    this.#called.clear();
  }
}
