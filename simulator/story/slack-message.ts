/** A run of text in a message. It is never markup. */
export interface SlackText {
  readonly text: string;
  readonly look: "plain" | "bold" | "link";
  /** Set for a link to the board. */
  readonly href?: string;
}

/** True for a page on this machine. In the demo, that is the board. */
export function isLocalLink(url: string): boolean {
  return /^http:\/\/(?:127\.0\.0\.1|localhost):\d+\//.test(url);
}

/** The fields of Slack's `rich_text` blocks that the preset writes. */
interface SlackBody {
  readonly blocks?: readonly {
    readonly elements?: readonly {
      readonly elements: readonly {
        readonly type: string;
        readonly text: string;
        readonly url?: string;
        readonly style?: { readonly bold?: boolean };
      }[];
    }[];
  }[];
}

/** What Slack shows for the body of a request to an incoming webhook. It is empty for a body without rich text. */
export function slackTexts(body: string): readonly SlackText[] {
  try {
    const { blocks = [] } = JSON.parse(body) as SlackBody;
    return blocks
      .flatMap(({ elements = [] }) => elements.flatMap((section) => section.elements))
      .map(({ type, text, url = "", style }) => ({
        text,
        look: type === "link" ? "link" : style?.bold === true ? "bold" : "plain",
        ...(isLocalLink(url) && { href: url }),
      }));
  } catch {
    return []; // A user can send anything here with curl.
  }
}

/** The message's text without formatting. */
export function slackText(body: string): string {
  return slackTexts(body)
    .map(({ text }) => text)
    .join("");
}
