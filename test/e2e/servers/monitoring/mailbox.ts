import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { createInterface } from "node:readline";

export interface Mail {
  readonly to: string;
  readonly html: string;
  /** What a reader sees, line by line. */
  readonly lines: readonly string[];
}

/** A minimal SMTP server for Alertmanager, on loopback. */
export async function startMailbox() {
  const mails: Mail[] = [];
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    let data: string[] | null = null;
    const lines = createInterface({ input: socket, crlfDelay: Infinity }).on("error", () => socket.destroy());
    socket.write("220 mailbox\r\n");
    lines.on("line", (line) => {
      if (data !== null && line !== ".") return void data.push(line.replace(/^\./, ""));
      if (data !== null) mails.push(mailOf(data.join("\n")));
      data = line === "DATA" ? [] : null;
      socket.write(`${{ DATA: 354, QUIT: 221 }[line] ?? 250} ok\r\n`);
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    mails,
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    [Symbol.dispose]() {
      for (const socket of sockets) socket.destroy();
      server.close();
    },
  };
}

/** The body is HTML in the encoding quoted-printable. */
function mailOf(text: string): Mail {
  const decoded = text
    .replaceAll("=\n", "")
    .replaceAll(/=([0-9A-F]{2})/g, (_, hex: string) => String.fromCodePoint(Number(`0x${hex}`)));
  const [html = ""] = /<!DOCTYPE[^]*<\/html>/i.exec(decoded) ?? [];
  const lines = html.split(/<[^>]*>/).map((it) => it.trim().replaceAll("&amp;", "&"));
  return { to: /^To: (.*)$/m.exec(text)?.[1] ?? "", html, lines: lines.filter(Boolean) };
}
