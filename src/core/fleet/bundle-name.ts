import { hash } from "node:crypto";
import type { GitRepoRecord } from "./record.ts";

const nameMax = 53;

/** The name that Fleet gives the Bundle of a folder. It ends in a hash if it had other characters, or was cut (fleet-facts §1.7). */
export function bundleNameOf(gitRepo: string, folder: string): string {
  const digest = (text: string, length: number) => hash("md5", text, "hex").slice(0, length);
  const path = folder === "" ? gitRepo : `${gitRepo}-${folder.replaceAll("/", "-")}`;
  const name = plain(/[^a-z0-9-]/.test(path) ? `${path}-${digest(path, 8)}` : path);
  return name.length <= nameMax ? name : `${plain(name.slice(0, nameMax - 6))}-${digest(name, 5)}`;
}

export function isCutName(name: string): boolean {
  return name.length >= nameMax - 1 && /-[0-9a-f]{5}$/.test(name);
}

/** Folders that hold apps, and folders that are a part of one. */
const holders = /^(?:(?:apps|applications|bundles|charts|clusters|envs|environments)-)+/;
const parts = /^(?:app|base|charts?|configs?|crds?|deploy|deployment|helm|manifests|namespaces?|resources|secrets)$/;

/** Returns a function that shortens a Bundle's name by its GitRepo's name, and by the folder that has all of `paths`. */
export function shortNaming({ name: gitRepo, paths = [] }: Pick<GitRepoRecord, "name" | "paths">): (bundle: string) => string {
  const [first = [], ...others] = paths.map((it) => it.split("/"));
  const end = first.findIndex((name, index) => name.includes("*") || others.some((it) => it[index] !== name));
  const common = [gitRepo, ...(end === -1 ? first : first.slice(0, end))].map(plain);
  const uncut = new Map(paths.map((it) => [bundleNameOf(gitRepo, it), plain(`${gitRepo}-${it}`)]));
  return (bundle) => {
    const whole = uncut.get(bundle) ?? bundle.replace(isCutName(bundle) ? /-[0-9a-f]{5}$/ : /-[0-9a-f]{8}$/, "");
    const prefixes = common.map((_, index) => `${common.slice(0, index + 1).join("-")}-`);
    const rests = prefixes.filter((it) => whole.startsWith(it)).map((it) => whole.slice(it.length).replace(holders, ""));
    return rests.findLast((it) => !parts.test(it)) ?? whole;
  };
}

function plain(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "-")
    .replaceAll(/^-|-$/g, "");
}
