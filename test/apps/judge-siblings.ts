// What joining may not change: each app is told, in order, and an alert lasts as long as the trouble of its last app.
// It reads what the chat and the pager got, and imports no product.
import type { Page, Post } from "./on-call.ts";

/** An app can be down while its GitRepo is blocked. Each has messages and an alert of its own. */
export type Trouble = `${string} is ${"down" | "blocked"}`;

/** What happened, in its order. A request that was repeated is there each time. */
export type Happening =
  | ({ readonly kind: "request" } & Post)
  | { readonly kind: "merge"; readonly number: number; readonly apps: readonly string[] }
  | { readonly kind: "repair"; readonly troubles: readonly Trouble[] }
  | { readonly kind: "rest"; readonly troubles: readonly Trouble[] };

export function judgeSiblings(apps: readonly string[], happenings: readonly Happening[]): readonly string[] {
  const pager = new Pager();
  return [
    ...apps.flatMap((app) => [...judgeChanges(app, happenings), ...judgeTroubles(app, happenings)]),
    ...happenings.flatMap((it) => pager.judge(it)),
  ];
}

/** The text of a chat message that names the app; else empty. A name in the cause, as in `cart/main`, does not count. */
function textAbout(app: string, it: Happening): string {
  const text = it.kind === "request" && it.path === "/slack" ? String(it.body["text"]) : "";
  return new RegExp(` ${app}(?:[ ,;]|$)`).test(text) ? text : "";
}

/** The change #3 has the title "Change 3". A message about several changes counts as one about the newest. */
function* judgeChanges(app: string, happenings: readonly Happening[]): Iterable<string> {
  const own = [0];
  let told = 0;
  for (const it of happenings) {
    if (it.kind === "merge" && it.apps.includes(app)) own.push(it.number);
    if (it.kind === "rest" && told !== own.at(-1)) yield `a change is unheard: #${own.at(-1)} of ${app}`;
    const text = textAbout(app, it);
    const cited = own.findLast((number) => text.includes(`Change ${number} by`));
    if (cited === undefined) {
      if (text.includes(" deployed ")) yield `${app} is told with none of its changes: ${text}`;
      continue;
    }
    // A message lists only its first three changes.
    const newest = / · and \d+ more$/.test(text) ? own.at(-1)! : cited;
    if (newest < told) yield `out of order: ${app} is told of #${newest} after #${told}`;
    told = Math.max(told, newest);
  }
}

/** At rest, the last message about an app says what is so. */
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

class Pager {
  readonly #open = new Set<string>();
  /** The key of each trouble's last trigger. */
  readonly #keys = new Map<Trouble, string>();
  /** Since the last rest: the troubles that may have ended, and the keys that called somebody. */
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
    for (const key of this.#open) if (![...this.#keys.values()].includes(key)) yield `an alert is left open: ${key}`;
    this.#atLastRest = troubles;
    this.#repaired.clear();
    this.#called.clear();
  }
}
