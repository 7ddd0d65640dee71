import { createSocket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { reservePort } from "./reserved-port.ts";

test("no port is reserved twice", async () => {
  // Without the reservation, 500 of 10,000 ports would almost certainly include a duplicate.
  const all = await Promise.all(Array.from({ length: 500 }, () => reservePort()));
  for (const it of all) it.release();
  expect(new Set(all.map(({ port }) => port)).size).toBe(500);
});

test("a server can listen on a reserved port, while others see that it is taken", async () => {
  const { port, release } = await reservePort();
  const [server, other] = [createServer(), createSocket("udp4")];
  onTestFinished(() => void [server.close(), other.close(), release()]);
  await once(server.listen(port, "127.0.0.1"), "listening");
  await expect(once(other.bind(port, "127.0.0.1"), "listening")).rejects.toMatchObject({ code: "EADDRINUSE" });
});
