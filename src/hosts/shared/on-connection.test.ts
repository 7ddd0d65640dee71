import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, test } from "vitest";
import { onConnection } from "./on-connection.ts";

test("a request that is aborted when its connection is ready is not sent", async () => {
  let requests = 0;
  const server = createServer((_, response) => {
    requests += 1;
    response.end();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const controller = new AbortController();
  const end = onConnection(() => controller.abort());
  await expect(fetch(url, { method: "POST", body: "{}", signal: controller.signal })).rejects.toThrow("aborted");
  end();
  expect((await fetch(url)).status).toBe(200);
  expect(requests).toBe(1);
  server.closeAllConnections();
  server.close();
});
