import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import zlib, { brotliCompressSync, deflateSync, gzipSync, zstdCompressSync } from "node:zlib";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { classifyGitHubError } from "../hosts/github/failure.ts";
import { newOctokit } from "../hosts/github/new-octokit.ts";
import { createHttpClient, type HttpClient } from "./client.ts";

const text = '{"ok":true}';
const never = new AbortController().signal;
const remedy = "Configure the server, or the proxy in front of it, to honor Accept-Encoding";

/** Starts a server that gives each request this response, and a client for it. */
async function answering(encoding: string | string[], body: Buffer | string, status = 200) {
  const offers: unknown[] = [];
  const server = createServer((request, response) => {
    offers.push(request.headers["accept-encoding"]);
    response.statusCode = status;
    response.setHeader("content-encoding", encoding).setHeader("etag", "first").end(body);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const http = createHttpClient({ egress: { strict: false, allow: ["127.0.0.1/32"] } });
  onTestFinished(async () => {
    await http.close();
    server.close().closeAllConnections();
  });
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { http, host, url: `http://${host}`, offers };
}

describe.each([
  ["the git host of the settings", (http: HttpClient) => http.unguardedFetch],
  ["a git host that a Notification names", (http: HttpClient) => http.createGuardedFetch(null)],
])("%s", (_, fetchOf) => {
  test.each<[string | string[], Buffer | string]>([
    ["gzip", gzipSync(text)],
    ["GZip", gzipSync(text)],
    ["x-gzip", gzipSync(text)],
    ["gzip, identity", gzipSync(text)],
    [["identity", "gzip"], gzipSync(text)],
    ["Identity", text],
    ["", text],
  ])("is offered gzip, and its response in %j is read", async (encoding, body) => {
    const { http, url, offers } = await answering(encoding, body);
    const response = await fetchOf(http)(url);
    expect([offers, response.headers.get("etag"), await response.text()]).toEqual([["gzip"], "first", text]);
  });

  test.each<[string | string[], string, Buffer | string]>([
    ["br", '"br"', brotliCompressSync(text)],
    ["BR", '"br"', brotliCompressSync(text)],
    ["zstd", '"zstd"', zstdCompressSync(text)],
    ["deflate", '"deflate"', deflateSync(text)],
    ["br,gzip", '"br, gzip"', gzipSync(brotliCompressSync(text))],
    [["gzip", "br"], '"gzip, br"', brotliCompressSync(gzipSync(text))],
    ["gzip, gzip", '"gzip, gzip"', gzipSync(gzipSync(text))],
    ["token=of <somebody>", "an unknown value", text],
  ])("has its response in %j rejected before a decoder is created", async (encoding, found, body) => {
    const names = ["createBrotliDecompress", "createZstdDecompress", "createGunzip"] as const;
    const decoders = names.map((it) => vi.spyOn(zlib, it));
    onTestFinished(() => decoders.forEach((it) => it.mockRestore()));
    const { http, url, host } = await answering(encoding, body);
    const message = `${host} returned 200 with ${found} as its Content-Encoding. Allowed: gzip or no encoding. ${remedy}`;
    await expect(fetchOf(http)(`${url}/private-path`)).rejects.toMatchObject({ cause: { message } });
    expect(decoders.flatMap((it) => it.mock.calls.length)).toEqual([0, 0, 0]);
  });

  test("has gzip rejected if the caller requests an uncompressed response", async () => {
    const { http, url, offers } = await answering("gzip", gzipSync(text));
    const refused = fetchOf(http)(url, { headers: { "accept-encoding": "identity" } });
    await expect(refused).rejects.toMatchObject({
      cause: { message: expect.stringContaining("Allowed: no encoding") as string },
    });
    expect(offers).toEqual(["identity"]);
  });

  test.each([200, 204, 304])("may name any encoding in a %i without a body", async (status) => {
    const { http, url } = await answering("br", "", status);
    const response = await fetchOf(http)(url);
    expect([response.status, await response.text()]).toEqual([status, ""]);
  });
});

test("a write to GitHub whose response is rejected may have arrived, and its reason has the remedy", async () => {
  const { http, url } = await answering("br", brotliCompressSync(text), 201);
  const octokit = await newOctokit({ baseUrl: url, fetch: http.unguardedFetch });
  const error = await octokit.request("POST /repos/acme/shop/issues/1/comments").catch((reason: unknown) => reason);
  const reason = expect.stringMatching(/returned 201 with "br".*honor Accept-Encoding$/) as string;
  expect(classifyGitHubError(error, 0)).toMatchObject({ kind: "lost", mayHaveArrived: true, reason });
});

describe("a webhook's receiver", () => {
  const post = (http: HttpClient, url: string) =>
    http.request({ method: "POST", url, receiver: "the chat", headers: {}, body: "{}", timeoutMs: 600_000 }, never);

  test.each([
    ["br", brotliCompressSync(text)],
    ["gzip", gzipSync(text)],
  ])("is offered no encoding, and its response in %s keeps its status without a body", async (encoding, body) => {
    const { http, url, offers } = await answering(encoding, body, 202);
    const unreadableReason = `the chat returned 202 with "${encoding}" as its Content-Encoding. Allowed: no encoding. ${remedy}`;
    expect(await post(http, url)).toMatchObject({ status: 202, body: "", unreadableReason });
    expect(offers).toEqual(["identity"]);
  });

  test("may label an uncompressed response as identity", async () => {
    const { http, url } = await answering("IDENTITY", text);
    expect(await post(http, url)).toEqual({ status: 200, headers: expect.anything() as unknown, body: text });
  });
});
