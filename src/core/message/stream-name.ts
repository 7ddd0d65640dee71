import type { Message } from "./message.ts";

/** The name by which a receiver knows a stream: its key, after the installation's name if the message has one. */
export function formatStreamName({ installation = "" }: Pick<Message, "installation">, key: string): string {
  return installation === "" ? key : `${installation}/${key}`;
}
