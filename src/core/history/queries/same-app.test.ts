import { describe, expect, test } from "vitest";
import { sampleHistory } from "../../../../test/support/samples/rollout-history.ts";
import { readStageLabels } from "../../app/labels.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { buildGitRepoApps } from "./apps.ts";

/** `[NAMESPACE:]NAME [FOLDER…] [@BRANCH] [^PIN] [repo=NAME] [app=…] [stage=…] [stage-order=…] [granted]`. */
function historyOf(text: string): RolloutHistory {
  const [place = "", ...words] = text.split(" ");
  const [gitRepo = "", namespace = "fleet-default"] = place.split(":").reverse();
  const [branch, pin] = ["@", "^"].map((sign) => words.find((it) => it.startsWith(sign))?.slice(1));
  const pairs = words.filter((it) => it.includes("=")).map((it) => `signalman.dev/${it}`.split("="));
  const labels = Object.fromEntries(pairs) as Record<string, string>;
  const paths = words.filter((it) => !/[@^=]|^granted$/.test(it));
  return sampleHistory({
    namespace,
    gitRepo,
    repo: `https://github.com/acme/${labels["signalman.dev/repo"] ?? "deploy"}`,
    branch: pin ?? branch ?? "main",
    labels: readStageLabels({ labels }),
    ...(pin !== undefined && { isPinned: true }),
    ...(paths.length > 0 && { paths }),
    ...(words.includes("granted") && { isGranted: true }),
  });
}

function expectApps(gitRepos: string, expected: string): void {
  const histories = gitRepos.split(", ").map(historyOf);
  for (const listed of [histories, histories.toReversed()]) {
    const apps = buildGitRepoApps(listed).map((it) => `${it.name}: ${it.stages.map(({ name }) => name).join(" > ")}`.trim());
    expect(apps.join("; ")).toBe(expected);
  }
}

test.each([
  ["shop-prod apps/shop/prod, shop-staging apps/shop/staging", "shop: staging > prod"],
  ["shop-prod envs/prod/shop, shop-staging envs/staging/shop", "shop: staging > prod"],
  ["a shop/overlays/prod, b shop/overlays/staging, c shop/overlays/dev", "shop: dev > staging > prod"],
  ["prod shop/overlays/prod, staging shop/overlays/staging", "shop: staging > prod"],
  ["production clusters/production/apps, staging clusters/staging/apps", "deploy: staging > production"],
  ["shop-1 Apps/Shop/PROD, shop-2 Apps/Shop/Staging, shop-3 apps/shop/preProd", "shop: staging > preprod > prod"],
  ["prd-shop apps/shop_prd, shop-stg apps/shop_stg", "shop: stg > prd"],
  ["prd-shop one, shop-stg two", "shop: stg > prd"],
  ["shop-a base envs/prod/shop envs/prod/db, shop-b envs/qa/db envs/qa/shop base", "shop: qa > prod"],
  ["shop-prod envs/prod/shop, shop-staging envs/staging/shop mocks", "shop: staging > prod"],
  ["shop-eu envs/prod-eu/shop, shop-us envs/prod/us-east-1/shop, shop-x envs/uat/shop", "shop: uat > prod-eu > prod"],
  ["shop-eu-1-prod repo=a, shop-stg repo=b", "shop: stg > eu-1-prod"],
  ["shop-blue shop/overlays/blue, shop-green shop/overlays/green", "shop: blue > green"],
  ["shop apps/shop, shop-staging apps/shop-staging", "shop: staging > shop"],
  ["shop-prod1 shop/prod1, shop-prod2 shop/prod2, shop-pre-prod shop/pre-prod", "shop: preprod > prod1 > prod2"],
  ["p:shop envs/prod/shop granted, s:shop envs/stg/shop granted", "shop: stg > prod"],
])("folders are stages: %s", expectApps);

test.each([
  ["shop-stg shop, shop-prd shop @release", "shop: stg > prd"],
  ["dev-portal-staging portal, dev-portal-prod portal @release", "dev-portal: staging > prod"],
  ["dev-portal-staging portal, dev-portal portal @release", "dev-portal: staging > dev-portal"],
  ["live-chat-dev chat/dev, live-chat-test chat/test, live-chat-live chat/live", "live-chat: dev > test > live"],
  ["prod-test-runner runner, dev-test-runner runner", "test-runner: dev > prod"],
  ["shop-prod repo=deploy-a, shop-stg repo=deploy-b", "shop: stg > prod"],
  ["helmop/db-prod, helmop/db-stg, helmop/cache-prod", "helmop/cache: prod; helmop/db: stg > prod"],
  ["prod:shop granted, staging:shop granted", "shop: staging > prod"],
])("names order the stages: %s", expectApps);

describe.each(["^v1", "^v2", "^v2-dev"])("pins do not change the guess: the second is at %s", (pin) => {
  test.each([
    [`shop-staging ^v2, shop-prod ${pin}`, "shop: staging > prod"],
    [`shop-a ^v2, shop-b ${pin}`, "shop: a > b"],
  ])("%s", expectApps);
});

test.each([
  ["shop-prod envs/prod/shop, pay-prod envs/prod/pay", "pay: prod; shop: prod"],
  ["app-1-stg repo=a, app-1-prd repo=a, app-2-prd repo=b", "app-1: stg > prd; app-2: prd"],
  ["a teams/1/prod, b teams/2/prod, c apps/shop-1-prod, d apps/shop-2-prod", "a: prod; b: prod; c: prod; d: prod"],
  ["shop overlays/shop, pay overlays/pay", "pay:; shop:"],
  ["shop envs/shop/prod, pay envs/pay/prod", "pay: prod; shop: prod"],
  ["dev-portal apps/dev-portal, portal apps/portal", "dev-portal:; portal:"],
  ["dev-portal dev-portal, portal-stg portal/stg, portal-prd portal/prd", "dev-portal:; portal: stg > prd"],
  ["dev-portal-prod dev-portal/prod, test-portal-prod test-portal/prod", "dev-portal: prod; test-portal: prod"],
  ["staging repo=shop, prod repo=pay", "prod:; staging:"],
  ["a:web-staging repo=a granted, b:web-prod repo=b granted", "web: staging; web: prod"],
  ["shop-staging envs/staging/shop, a:shop-prod envs/prod/shop", "shop: prod; shop: staging"],
])("these are different apps: %s", expectApps);

test.each([
  ["x a app=store stage=live, y b repo=other app=Store stage=try", "store: try > live"],
  ["shop-prod app=shop stage-order=1, shop-dev app=shop stage-order=2", "shop: prod > dev"],
  ["a app=s stage-order=100, b app=s stage-order=20, c app=s stage-order=0", "s: c > b > a"],
  ["shop-prod stage=dev, shop-dev stage=production", "shop: dev > production"],
  ["shop-stg shop/stg app=one, shop-prd shop/prd app=two", "one: stg; two: prd"],
  ["shop-stg shop/stg, shop-prd shop/prd, shop-qa shop/qa app=tools", "shop: stg > prd; tools: qa"],
  ["shop-stg shop/stg, shop-prd shop/prd, early other app=shop stage-order=1", "shop: early > stg > prd"],
  ["shop-stg shop/stg, shop-prd shop/prd, spare other app=shop stage-order=3", "shop: stg > prd > spare"],
  ["shop-stg shop/stg stage-order=10, shop-prd shop/prd", "shop: stg > prd"],
  ["shop-stg shop/stg stage-order=first, shop-dev shop/dev", "shop: dev > stg"],
  ["shop-1 shop/ring1 stage=ring1, shop-0 shop/ring0 stage=ring0", "shop: ring0 > ring1"],
  ["eu a app=shop stage=prod, us b app=shop stage=prod", "shop: prod (eu) > prod (us)"],
  ["helmop/db app=shop stage=dev, web app=shop stage=prod", "shop: dev > prod"],
  ["shop stage=prod", "shop: prod"],
])("labels beat the guess: %s", expectApps);

test.each([
  ["without a grant", "a:evil app=shop", "shop:; shop:"],
  ["with a grant for another repository", "a:evil repo=own granted app=shop", "shop:; shop:"],
  ["but does with a grant for the same", "a:dev other granted app=shop", "shop: dev > shop"],
])("a tenant's label does not reach the platform's app %s", (_, tenant, expected) => {
  expectApps(`shop shop app=shop, ${tenant}`, expected);
});
