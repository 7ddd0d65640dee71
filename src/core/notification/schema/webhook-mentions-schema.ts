import { mapOf, text } from "../../fields/shared-schemas.ts";

const loginsMax = 500;

const login = text({
  max: 255,
  pattern: "^[A-Za-z0-9_][A-Za-z0-9_.-]*$",
  code: "InvalidName",
  allowed: 'a login on the git host. Write it without "@", like ada',
});

/** A person's id in the chat. It is inserted into markup without escaping, so it may not contain markup characters. */
const id = text({
  max: 128,
  pattern: "^[A-Za-z0-9][A-Za-z0-9_.@+-]*$",
  code: "InvalidName",
  allowed: 'an id in the chat. Write it without "<@" or "@" in front, like U0123456789',
});

export const mentionsSchema = mapOf(login, id, { max: loginsMax }).describe(
  "Maps a login on the git host, in upper or lower case, to that person's id in the chat, like ada: U0123456789. Templates read the authors of a message's pull requests as mentions. Default: none.",
);
