import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { containsKubeconfig } from "./contains-kubeconfig.ts";

const clusters = [{ name: "oslo", cluster: { server: "https://oslo.example.com" } }];
const users = [{ name: "admin", user: { token: "made-up" } }];
const whole = { apiVersion: "v1", kind: "Config", clusters, users };
const base64 = (value: string | Buffer) => Buffer.from(value).toString("base64");

const forms = Object.entries<string>({
  YAML: stringify(whole),
  JSON: JSON.stringify(whole),
  "JSON with spaces": JSON.stringify(whole, null, 2).replaceAll('":', '"  :  '),
  "single quotes": stringify(whole, { defaultStringType: "QUOTE_SINGLE", defaultKeyType: "QUOTE_SINGLE" }),
  "flow style": stringify(whole, { collectionStyle: "flow" }),
  "CRLF after a byte order mark": `\uFEFF${stringify({ clusters, users }).replaceAll("\n", "\r\n")}`,
  "no kind": stringify({ clusters, users }),
  "only users": JSON.stringify({ users }),
  "only clusters": stringify({ clusters }),
  "a second document": `a: b\n---\n${stringify({ clusters, users })}`,
  "a mistake in its syntax": `${stringify({ clusters, users })}\t}`,
});

const wrappings = Object.entries<(text: string) => string | Buffer>({
  "as it is": (text) => text,
  "in base64": base64,
  "in base64 twice": (text) => base64(base64(text)),
  "in lines of base64": (text) => base64(text).replaceAll(/.{50}/g, "$&\r\n"),
  "in UTF-16": (text) => Buffer.from(text, "utf16le"),
  "in gzip and base64": (text) => base64(gzipSync(text)),
  "as a string in JSON": (text) => JSON.stringify({ config: text }),
  "as base64 in YAML": (text) => stringify({ driver: "harvester", config: base64(text), zone: "a" }),
});

test.each(forms)("a kubeconfig is found however it is wrapped: %s", (_, text) => {
  expect(wrappings.filter(([, wrap]) => !containsKubeconfig(Buffer.from(wrap(text)))).map(([name]) => name)).toEqual([]);
});

test.each([
  "",
  "https://hooks.example.com/clusters/users?kind=Config",
  "user:password",
  "kind: ConfigMap",
  '{"name": "bot", "user": "bot", "server": "chat.example.com", "token": "made-up"}',
  `-----BEGIN PRIVATE KEY-----\n${base64("made up ".repeat(40))}\n-----END PRIVATE KEY-----\n`,
])("%j is not a kubeconfig", (text) => {
  expect(containsKubeconfig(Buffer.from(text))).toBe(false);
});

test("the largest Secret, and one that unpacks to much more, take less than 2 s of CPU time", () => {
  const repeated = ["A", "\\", "users ", "kind: ", `${"a".repeat(39)} `].map((it) => Buffer.alloc(2 ** 20, it));
  for (const value of [...repeated, gzipSync(Buffer.alloc(2 ** 22, "Q")), gzipSync(Buffer.alloc(2 ** 24))]) {
    const began = process.cpuUsage();
    expect(containsKubeconfig(value)).toBe(false);
    expect(process.cpuUsage(began).user).toBeLessThan(2_000_000);
  }
});
