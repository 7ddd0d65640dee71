import type { Message } from "./message.ts";

/** The stream's name as sent to receivers: its key, prefixed with the installation's name if the message has one. */
export function formatStreamName({ installation = "" }: Pick<Message, "installation">, key: string): string {
  return installation === "" ? key : `${installation}/${key}`;
}
