import { mapOf, text } from "../../fields/shared-schemas.ts";

const loginsMax = 500;

const login = text({
  max: 255,
  pattern: String.raw`^[A-Za-z0-9_][A-Za-z0-9_.-]*(\[[Bb][Oo][Tt]\])?$`,
  code: "InvalidName",
  allowed: 'a login on the git host. Write it without "@", like ada or renovate[bot]',
});

/** The id of a person or a group in the chat. It is inserted into markup without escaping, so it may not contain markup characters. */
const id = (example: string) =>
  text({
    max: 128,
    pattern: "^[A-Za-z0-9][A-Za-z0-9_.@+-]*$",
    code: "InvalidName",
    allowed: `an id in the chat. Write it without "<@" or "@" in front, like ${example}`,
  });

export const mentionsSchema = mapOf(login, id("U0123456789"), { max: loginsMax }).describe(
  "Maps a login on the git host, in upper or lower case, to that person's id in the chat, like ada: U0123456789. Templates read the authors of a message's pull requests and pushed commits as mentions. Default: none.",
);

export const mentionGroupSchema = id("S0123456789").describe(
  "The group that each failure mentions, such as whoever is on call: the id of a Slack user group or a Discord role, or the name of a Mattermost group. Templates read it as mentionGroup. Default: none.",
);
