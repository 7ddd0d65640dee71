import { gunzipSync } from "node:zlib";
import { request } from "undici";
import { afterEach, expect, test } from "vitest";
import { type BoardServer, startBoardServer } from "./board-server.ts";

const servers: BoardServer[] = [];
const errors: unknown[] = [];
afterEach(() => Promise.all(servers.splice(0).map((it) => it.close())));

async function started(host = "127.0.0.1", port = 0): Promise<BoardServer> {
  const handlers = {
    "view.json": (query: URLSearchParams) => Promise.resolve({ app: query.get("app") }),
    "broken.json": () => Promise.reject(new Error("a defect")),
  };
  const files = { "index.html": "page", "board.js": "x".repeat(5_000) };
  const server = await startBoardServer({ host, port, files, handlers, onError: (error) => errors.push(error) });
  servers.push(server);
  return server;
}

async function asked(url: string, options: Parameters<typeof request>[1] = {}) {
  const { statusCode: status, headers, body } = await request(url, options);
  const bytes = Buffer.from(await body.arrayBuffer());
  return { status, headers, bytes, text: bytes.toString() };
}

test.each([
  ["localhost:3100", 200],
  ["LOCALHOST", 200],
  ["127.0.0.1:8443", 200],
  ["[::1]:3100", 200],
  ["board.example.com", 421],
  ["localhost.example.com", 421],
  ["127.0.0.1.example.com:3100", 421],
])("on localhost, the name %s gets %i", async (host, status) => {
  const { url } = await started();
  for (const path of ["", "view.json"]) expect((await asked(url + path, { headers: { host } })).status).toBe(status);
});

test("on every address, as in a Pod, it accepts any host name and serves /healthz", async () => {
  const { url, isLocal } = await started("0.0.0.0");
  expect(isLocal).toBe(false);
  expect(await asked(`${url}healthz`, { headers: { host: "board.example.com" } })).toMatchObject({ status: 200, text: "ok" });
});

test("it only reads, and serves nothing but its own files", async () => {
  const { url } = await started();
  expect((await asked(`${url}view.json`, { method: "POST" })).status).toBe(405);
  for (const path of ["package.json", "..%2f..%2fpackage.json", "main.tsx"]) expect((await asked(url + path)).status).toBe(404);
});

test("it works below a prefix that the proxy does not strip, and adds the prefix's trailing slash", async () => {
  const { url } = await started();
  expect((await asked(`${url}tools/board/`)).text).toBe("page");
  expect((await asked(`${url}tools/board/view.json?app=a/b`)).text).toBe('{"app":"a/b"}');
  expect((await asked(`${url}tools/board?app=a/b`)).headers["location"]).toBe("./board/?app=a/b");
});

test("the content policy allows only the page's own files", async () => {
  const policy = (await asked((await started()).url)).headers["content-security-policy"];
  expect(policy).toMatch(/^default-src 'none'; script-src 'self'; style-src 'self';.* trusted-types 'none'$/);
});

test("long responses are compressed, and unchanged ones are not sent again", async () => {
  const url = `${(await started()).url}board.js`;
  const { bytes, headers } = await asked(url, { headers: { "accept-encoding": "gzip" } });
  expect(gunzipSync(bytes)).toHaveLength(5_000);
  expect(await asked(url, { headers: { "if-none-match": String(headers["etag"]) } })).toMatchObject({ status: 304, text: "" });
});

test("an internal error is logged, and not shown", async () => {
  const { status, text } = await asked(`${(await started()).url}broken.json`);
  expect([status, text.includes("a defect"), errors]).toEqual([500, false, [new Error("a defect")]]);
});

test("a port that is taken gives the remedy", async () => {
  const port = Number(new URL((await started()).url).port);
  await expect(started("127.0.0.1", port)).rejects.toThrow(/EADDRINUSE.*--port to another port, or to 0 for any free port/);
});
