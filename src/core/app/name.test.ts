import { expect, test } from "vitest";
import { sampleGitRepo } from "../../../test/support/samples/rollout.ts";
import { computeBundleName } from "../fleet/bundle-name.ts";
import type { BundleRecord } from "../fleet/bundle-record.ts";
import { type NamingInput, computeAppNames } from "./name.ts";
import { resolveStage, formatStage } from "./stage.ts";

/** `[NAMESPACE:]NAME[@BRANCH] PATHS FOLDER[=RELEASE]…`, with commas between the paths. Each GitRepo has a cluster of its own. */
function toName(text: string, index: number): NamingInput {
  const [place = "", paths = "", ...folders] = text.split(" ");
  const [source = "", namespace = "fleet-default"] = place.split(":").reverse();
  const [name = "", branch = "main"] = source.split("@");
  const bundles = (folders.length > 0 ? folders : paths.split(",")).map((it) => {
    const [folder = "", releaseName] = it.split("=");
    return { name: computeBundleName(name, folder), releaseName } as BundleRecord;
  });
  const gitRepo = sampleGitRepo({ namespace, name, branch, folders: paths.split(","), creationMs: index });
  return { gitRepo, bundles, getClusterKeys: () => [name] };
}

function named(all: readonly NamingInput[]): string {
  const names = computeAppNames(all.toReversed());
  const apps = all.flatMap((it) => {
    const { app, bundleApps } = names.get(it)!;
    return [...bundleApps.byName.values()].map(({ name, stage = app.stage }) => (stage ? `${name} in ${stage}` : name));
  });
  return apps.join(", ");
}

const expectNames = (gitRepos: string, expected: string) => expect(named(gitRepos.split("; ").map(toName))).toBe(expected);

test.each([
  ["house apps apps/canary-checker apps/dns-canary apps/load-test", "canary-checker, dns-canary, load-test"],
  ["house apps apps/prod-tools apps/dev-portal apps/portal", "prod-tools, dev-portal, portal"],
  ["house-prod apps apps/mirror-staging apps/shop-production", "mirror-staging in prod, shop in prod"],
  ["load-test load", "load-test"],
  ["staging-cleaner cleaner", "staging-cleaner"],
  ["shop-dev shop", "shop-dev"],
])("a stage's word can be a part of a name: %s", expectNames);

test.each([
  ["shop-prod shop", "shop in prod"],
  ["shop-dev one; shop-prod other", "shop in dev, shop in prod"],
  ["house apps apps/api-prod apps/wiki", "api in prod, wiki"],
  ["house apps apps/dev-shop apps/prod-shop", "shop in dev, shop in prod"],
  ["museum envs envs/dev/tickets envs/prod/archive", "tickets in dev, archive in prod"],
  ["museum . environments/prod-eu/tickets environments/test/tickets", "tickets in prod-eu, tickets in test"],
  ["town-dev envs/dev envs/dev/wiki envs/dev/mail", "wiki in dev, mail in dev"],
  ["town clusters/production clusters/production/wiki clusters/production/mail", "wiki in production, mail in production"],
  ["shop deploy/dev,deploy/prod", "shop in dev, shop in prod"],
  ["shop-blue shop/overlays/blue; shop-green shop/overlays/green", "shop in blue, shop in green"],
])("a name or a folder gives the stage: %s", expectNames);

test.each([
  ["tools scanner/overlays/harbour,mirror/overlays/harbour", "scanner, mirror"],
  ["tools scanner/overlays/harbour,scanner/overlays/quay", "scanner in harbour, scanner in quay"],
  ["house apps apps/cart/kustomize/overlays/prod apps/pay/overlays/dev", "cart in prod, pay in dev"],
  ["house k8s/overlays k8s/overlays/cart k8s/overlays/pay", "cart, pay"],
  ["house . overlays/prod/cart overlays/dev/cart", "cart in prod, cart in dev"],
  ["house apps apps/cart/overlays/prod=basket apps/pay", "basket in prod, pay"],
])("an overlay is its app: %s", expectNames);

test.each([
  ["heron north north/gateway north/login; osprey south south/gateway", "gateway, login, gateway"],
  ["storefront web; preview@topic web", "storefront, storefront"],
  ["shop-dev one; team-a:shop-prod one", "shop-dev, shop in prod"],
  ["storefront web; team-a:apps@topic web web/a web/b", "storefront, a, b"],
])("siblings share a name, but a newer GitRepo or a tenant does not rename an app: %s", expectNames);

/** The same, with whether the clusters are production. */
function namedOn(isProduction: boolean | undefined, gitRepos: string, labels = {}): string {
  const all = gitRepos.split("; ").map(toName);
  const on = ({ bundles }: NamingInput) => new Map(bundles.map((it) => [it.name, isProduction]));
  return named(all.map((it) => ({ ...it, gitRepo: { ...it.gitRepo, labels }, production: () => on(it) })));
}

test.each([
  ["sap-integration apps apps/a apps/b", "a, b"],
  ["gitops-dev apps apps/a apps/b", "a, b"],
  ["shop-staging shop", "shop-staging"],
  ["forms apps/user-acceptance", "forms"],
  ["house apps apps/mirror-staging apps/wiki", "mirror-staging, wiki"],
  ["house apps apps/cart/overlays/ab-testing apps/wiki", "cart, wiki"],
  ["sap-int-eu eu eu/a eu/b; sap-int-us us us/a us/b", "a in eu, b in eu, a in us, b in us"],
  ["sap-int apps apps/a apps/b; fleet-local:sap-int apps apps/a apps/b", "a, b, a, b"],
  ["sap-int one one/a one/b; sap-int-dev@next one one/a one/b", "a, b, a in dev, b in dev"],
  ["sap-int one one/a one/cache=redis; town two two/b two/cache=redis", "a, redis, b, redis"],
])("in production, an unverified stage word is part of the name: %s", (gitRepos, expected) =>
  expect(namedOn(true, gitRepos)).toBe(expected),
);

test.each([
  ["shop-dev one; shop-prod other", "shop in dev, shop in prod"],
  ["shop-staging one; shop other", "shop in staging, shop"],
  ["town-int one one/a one/b; town-prod two two/a two/c", "a in int, b in int, a in prod, c in prod"],
  ["house apps apps/shop-dev apps/shop-prod", "shop in dev, shop in prod"],
  ["tools-dev one one/a=shop one/b; town two two/a=shop two/c", "shop in dev, b, shop, c"],
  ["shop shop/staging", "shop in staging"],
  ["town-int deploy/int deploy/int/a deploy/int/b", "a in int, b in int"],
  ["town-dev . envs/dev/a tools/b", "a in dev, tools-b"],
  ["house shop/staging,wiki", "shop in staging, wiki"],
  ["house apps apps/cart/overlays/test apps/wiki", "cart in test, wiki"],
])("a sibling or a folder verifies the stage word: %s", (gitRepos, expected) => expect(namedOn(true, gitRepos)).toBe(expected));

test.each([
  [undefined, "sap-integration apps apps/a apps/b", "a, b"],
  [undefined, "town-dev apps apps/a apps/b", "a in dev, b in dev"],
  [undefined, "shop-staging shop", "shop in staging"],
  [false, "sap-integration apps apps/a apps/b", "a in integration, b in integration"],
  [false, "shop-prod shop", "shop in prod"],
])("where production is %s, %s is %s", (isProduction, gitRepos, expected) =>
  expect(namedOn(isProduction, gitRepos)).toBe(expected),
);

test("a stage from a GitRepo's label needs no verification", () => {
  expect(namedOn(true, "shop-staging shop", { "signalman.dev/stage": "staging" })).toBe("shop in staging");
});

test("a name that Fleet truncated is restored once the folder is known, and no other bundle takes it", () => {
  const [vacuum, reindex] = ["vacuum", "reindex"].map((it) => `maintenance/nightly-housekeeping-plans-of-the-town/${it}`);
  const town = toName(`town-operations maintenance ${vacuum} ${reindex}`, 0);
  const [first, second] = town.bundles.map((it) => it.name);
  expect(named([town])).toBe(`${first}, ${second}`);
  expect(named([{ ...town, cutFolders: [vacuum!] }])).toBe(`nightly-housekeeping-plans-of-the-town-vacuum, ${second}`);
});

test.each([
  ["", undefined, "", ""],
  ["eu", undefined, "eu", "eu"],
  ["", "prod", "prod", "prod"],
  ["prod", "prod", "prod", "prod"],
  ["eu", "prod", "prod", "prod (eu)"],
  ["prod", "blue", "prod", "prod (blue)"],
])("the target %j and the named stage %j are the stage %j, displayed as %j", (...[target, stage, value, text]) => {
  expect([resolveStage({ target, named: stage }).name, formatStage(target, stage)]).toEqual([value, text]);
});
