import type { ChatPostMessageResponse, ChatUpdateResponse } from "@slack/web-api";

/** A message in the one channel, #deploys. */
export interface SlackMessage {
  readonly ts: string;
  /** The parent of a reply; "" otherwise. */
  readonly threadTs: string;
  /** What the message has shown, oldest first. */
  readonly texts: string[];
  isDeleted: boolean;
}

interface Arguments {
  readonly channel?: unknown;
  readonly ts?: unknown;
  readonly thread_ts?: unknown;
  readonly text?: string;
  readonly blocks?: readonly Block[];
}

/** A section has `text`, and rich text has `elements`. */
interface Block {
  readonly text?: { readonly text?: string };
  readonly elements?: readonly { readonly elements: readonly { readonly text?: string }[] }[];
}

function textOf({ text, elements = [] }: Block): string {
  return text?.text ?? elements.flatMap((section) => section.elements.map((it) => it.text)).join("");
}

export type SlackAnswer = ChatPostMessageResponse | ChatUpdateResponse;

const channelId = "C0DEPLOYS";
const editTextMax = 4_000;
const sectionTextMax = 3_000;

/** `chat.postMessage` and `chat.update` as Slack's method pages describe them. Every response from Slack has the status 200. */
export class SlackWorld {
  readonly messages: SlackMessage[] = [];

  /** `path` is like "/api/chat.update". */
  call(path: string, body: string): SlackAnswer {
    const given = JSON.parse(body) as Arguments;
    // An edit without blocks removes the existing blocks, so the text is shown.
    const text = given.blocks?.map(textOf).join("\n") ?? given.text ?? "";
    if (text === "") return { ok: false, error: "no_text" };
    if (given.blocks?.some((it) => (it.text?.text ?? "").length > sectionTextMax)) return { ok: false, error: "invalid_blocks" };
    if (path === "/api/chat.postMessage") return this.#post(given, text);
    return path === "/api/chat.update" ? this.#update(given, text) : { ok: false, error: "unknown_method" };
  }

  #post({ channel, thread_ts: threadTs = "" }: Arguments, text: string): ChatPostMessageResponse {
    if (channel !== channelId && channel !== "#deploys") return { ok: false, error: "channel_not_found" };
    const parent = this.#find(threadTs);
    if (threadTs !== "" && parent === undefined) return { ok: false, error: "cannot_reply_to_message" };
    // The trailing zeros are lost if a client parses this as a number.
    const ts = `${1_795_435_200 + this.messages.length}.000100`;
    this.messages.push({ ts, threadTs: parent?.ts ?? "", texts: [text], isDeleted: false });
    return { ok: true, channel: channelId, ts };
  }

  #update({ channel, ts, text: plain = "" }: Arguments, text: string): ChatUpdateResponse {
    if (channel !== channelId) return { ok: false, error: "channel_not_found" };
    if (plain.length > editTextMax) return { ok: false, error: "msg_too_long" };
    const message = this.#find(ts);
    if (message === undefined) return { ok: false, error: "message_not_found" };
    message.texts.push(text);
    return { ok: true, channel: channelId, ts: message.ts };
  }

  #find(ts: unknown): SlackMessage | undefined {
    return this.messages.find((it) => it.ts === ts && !it.isDeleted);
  }
}
