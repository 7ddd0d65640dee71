import { createMapSchema, createTextSchema } from "../../fields/shared-schemas.ts";

const loginsMax = 500;

const login = createTextSchema({
  max: 255,
  pattern: String.raw`^[A-Za-z0-9_][A-Za-z0-9_.-]*(\[[Bb][Oo][Tt]\])?$`,
  code: "InvalidName",
  allowed: 'a valid git host username. Omit the "@", for example ada or renovate[bot]',
});

/** The id of a person or a group in the chat. It is inserted into markup without escaping, so it may not contain markup characters. */
const createIdSchema = (example: string) =>
  createTextSchema({
    max: 128,
    pattern: "^[A-Za-z0-9][A-Za-z0-9_.@+-]*$",
    code: "InvalidName",
    allowed: `a valid chat ID. Omit the leading "<@" or "@", for example ${example}`,
  });

export const mentionsSchema = createMapSchema(login, createIdSchema("U0123456789"), { max: loginsMax }).describe(
  "Maps git host usernames (case-insensitive) to chat user IDs, such as ada: U0123456789. Matching authors of pull requests and pushed commits are available in templates as mentions.",
);

export const mentionGroupSchema = createIdSchema("S0123456789").describe(
  "Group to mention on failures, such as the on-call team: a Slack user group ID, Discord role ID or Mattermost group name. Available in templates as mentionGroup.",
);
