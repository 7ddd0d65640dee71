import { expect, test } from "vitest";
import { stripUrlCredentials, stripCredentials } from "./strip-credentials.ts";

test.each([
  ["https://bot:token@github.com/acme/shop.git", "https://github.com/acme/shop.git"],
  ["https://token@github.com/acme/shop", "https://github.com/acme/shop"],
  ["https://bot:to@ken@github.com:8443/acme/shop", "https://github.com:8443/acme/shop"],
  ["ssh://git:password@example.com/acme/shop", "ssh://example.com/acme/shop"],
  ["https://bot:not#encoded/at-all@github.com/acme/shop", "https://github.com/acme/shop"],
  ['cloning "https://bot:token@github.com/acme/shop": 403', 'cloning "https://github.com/acme/shop": 403'],
  ["ssh://git:pa@ss@example.com/acme/shop", "ssh://example.com/acme/shop"],
  ["https://bot:not/encoded@all@github.com/acme/shop", "https://github.com/acme/shop"],
  ["cut within https://bot:tok…", "cut within https://…"],
  ["dial postgres://shop:s3cret@db:5432/x", "dial postgres://db:5432/x"],
  ['{"repo":"https://bot:token@github.com","by":"a@b"}', '{"repo":"https://github.com","by":"a@b"}'],
])("%s becomes %s", (text, expected) => {
  expect(stripCredentials(text)).toBe(expected);
});

test.each([
  "ssh://git@github.com/acme/shop",
  "git@github.com:acme/shop.git",
  "docker-pullable://nginx:1.25@sha256:0a1b",
  "docker://alpine:3.20@sha256:0a1b",
  "http://[fd00::1]:8080/path@v1",
  "https://github.com:8443/acme/shop@v1",
  '{"url":"https://example.com","by":"a@b"}',
  String.raw`{"text":"see https://example.com\nor ask a@b"}`,
])("%s stays", (text) => {
  expect(stripCredentials(text)).toBe(text);
});

test.each([
  [`https://bot:to"ken@github.com/acme/shop`, "https://github.com/acme/shop"],
  ["https://bot:to ken@github.com/acme/shop.git", "https://github.com/acme/shop.git"],
  ["ssh://git:password@example.com/acme/shop", "ssh://git@example.com/acme/shop"],
  ["https://github.com/acme/shop", "https://github.com/acme/shop"],
  ["https://charts.example.com/shop-1.0.0.tgz?sig=c2ln", "https://charts.example.com/shop-1.0.0.tgz"],
  ["git@github.com:acme/shop.git", "git@github.com:acme/shop.git"],
])("the address %s becomes %s", (address, expected) => {
  expect(stripUrlCredentials(address)).toBe(expected);
});

test("a megabyte of text is processed quickly", () => {
  for (const part of ["https://", "://a:b", "://:", "@", "x"]) {
    const began = process.cpuUsage();
    stripCredentials(`://${part.repeat(1_000_000 / part.length)}`);
    expect(process.cpuUsage(began).user).toBeLessThan(2_000_000);
  }
});
