import { type CommentRow, toWaitingDetail } from "../../../src/core/message/comment/comment-row.ts";
import type { NamedApp } from "../../../src/core/verdict/bundles/named-apps.ts";
import { sampleRow } from "./comment-row.ts";
import type { PreexistingFailureInfo } from "../../../src/core/message/sentences/preexisting-failure.ts";

const { commit } = sampleRow();
const other = "1d0c3e2f4a6b8c0d2e4f6a8b0c2d4e6f8a0b2c4d";
const images = [{ name: "ghcr.io/acme/shop", before: "2.4.0", after: "2.4.1" }];
const changes = {
  added: [],
  changed: [{ name: "platform-apps-shop", images }],
  removed: [],
  addedCount: 0,
  changedCount: 1,
  removedCount: 0,
};

const of = (...listed: NamedApp[]) => ({ apps: { commit, listed }, changes: undefined });

/** The app shop 2.4.1 of the GitRepo platform, in one stage. */
export function stageRow(target: string, fields: Partial<CommentRow> = {}): CommentRow {
  return sampleRow({
    gitRepo: "fleet-default/platform",
    target,
    ...of({ name: "shop", bundle: "platform-apps-shop", version: "2.4.1" }),
    changes,
    ...fields,
  });
}

export function failedRow(target: string, minute = "03"): CommentRow {
  const failureMessage = `platform-apps-shop: not ready since 12:${minute} UTC: Deployment shop-${target}/web: new Pods are not ready`;
  return stageRow(target, { state: "failed", ready: 1, failed: 2, failedNames: [`${target}-1`, `${target}-2`], failureMessage });
}

const ofGitRepo = (name: string, fields: Partial<CommentRow> = {}) => sampleRow({ gitRepo: `fleet-default/${name}`, ...fields });
const cartDev = ofGitRepo("cart-dev", { gitRepoApp: { name: "cart", stage: "dev" } });
const prod = (fields: Partial<CommentRow>) => [stageRow("prod", { changes: undefined, ...fields })];
const [dev, test] = [stageRow("dev"), stageRow("test")];
const waiting = { state: "inProgress", ready: 0, detail: toWaitingDetail({ prefix: "0/3 clusters ready, 3 paused" }) } as const;
/** A pre-existing failure that began at 12:03, not with the row's commit. */
export const standing = (change: PreexistingFailureInfo["change"]) =>
  ({ kind: "standing", change, sinceMs: Date.UTC(2026, 10, 22, 12, 3), beganLater: true }) as const;
const drift = { state: "failed", isDrift: true, ready: 2, failed: 1, failedNames: ["oslo"] } as const;
const yaml =
  "diff:\n  comparePatches:\n    - apiVersion: apps/v1\n      kind: Deployment\n      name: web\n      jsonPointers:\n        - /spec/replicas";

/** The rows of a comment in each of its states, by the first line that they must have. */
export const commentStates: Readonly<Record<string, readonly CommentRow[]>> = {
  "✅ shop 2.4.1 is deployed to dev and test": [dev, test],
  "❌ shop 2.4.1 failed in prod": [dev, test, failedRow("prod")],
  "❌ shop 2.4.1 failed in test and prod": [failedRow("test"), failedRow("prod", "04")],
  "⏳ shop 2.4.1 is deployed to dev and test; prod is waiting": [dev, test, stageRow("prod", waiting)],
  "⏳ shop 2.4.1 is deployed to dev; test is deploying": [dev, stageRow("test", { state: "inProgress", ready: 0 })],
  "⚠️ shop 2.4.1 was changed outside git in prod": prod({
    ...drift,
    failureMessage: "platform-apps-shop: Deployment shop/web differs in spec.replicas",
    remedies: [{ bundle: "platform-apps-shop", yaml }],
  }),
  "❌ recommendations 2.5.0 failed in production": [
    ofGitRepo("recommendations-staging", of({ name: "recommendations-staging", version: "2.4.1" })),
    ofGitRepo("recommendations-production", {
      state: "failed",
      commit: other,
      apps: { commit: other, listed: [{ name: "recommendations-production", version: "2.5.0" }] },
    }),
  ],
  "✅ shop 2.4.1 is deployed to 3 clusters": [stageRow("")],
  "✅ shop 2.4.1 is deployed to 2 of 3 clusters; offline: oslo": [
    stageRow("", { ready: 2, offline: 1, detail: { kind: "offline", names: ["oslo"] } }),
  ],
  "✅ shop 2.4.1 is deployed to dev": [dev, ...prod({ changed: false }), ofGitRepo("infra", { changed: false })],
  "➖ infra has no changes on 3 clusters": [ofGitRepo("infra", { changed: false })],
  "✅ shop is deployed to dev and prod": [dev, ...prod(of({ name: "shop", version: "2.3.0" }))],
  "✅ cart is deployed to dev and prod-eu": [cartDev, ofGitRepo("cart-prod-eu")],
  "✅ cart is deployed to fleet-default/cart-dev and team-a/cart-prod": [cartDev, sampleRow({ gitRepo: "team-a/cart-prod" })],
  "✅ cart and dns are deployed": [
    ofGitRepo("cart", { ready: 1, total: 1, apps: { commit, listed: [{ name: "cart" }], cluster: "quay" } }),
    ofGitRepo("infra", { ready: 2, total: 2, apps: { commit, listed: [{ name: "dns" }], clusters: ["quay", "pier"] } }),
  ],
  "✅ load-test is deployed to 3 clusters": [ofGitRepo("load-test")],
  "✅ dns is deployed to quay, pier and local": [
    sampleRow({ gitRepo: "fleet-local/dns", ready: 1, total: 1, apps: { commit, listed: [{ name: "dns" }], cluster: "local" } }),
    ofGitRepo("dns", { ready: 2, total: 2, apps: { commit, listed: [{ name: "dns" }], clusters: ["quay", "pier"] } }),
  ],
  "✅ canary-checker is deployed to prod": prod(of({ name: "canary-checker" })),
  "✅ tickets 5 is deployed to dev": [stageRow("", of({ name: "tickets", stage: "dev", version: "5" }))],
  "✅ tickets in dev and archive in prod are deployed to 3 clusters": [
    stageRow("", of({ name: "tickets", stage: "dev" }, { name: "archive", stage: "prod" })),
  ],
  "✅ dns is deployed to lisbon and oslo": ["lisbon", "oslo"].map((it) => ofGitRepo(it, of({ name: "dns" }))),
  "✅ cart 7 and pay (redis 7.4) are deployed to prod": prod(
    of({ name: "cart", version: "7" }, { name: "pay", version: "7.4", of: "redis" }),
  ),
  "✅ This pull request is deployed to dev and prod": [dev, ...prod(of({ name: "cart" }))],
  "✅ cart is removed from prod": prod(of({ name: "cart", isRemoved: true })),
  "✅ cart is no longer managed in prod": prod(of({ name: "cart", isRemoved: true, keepsResources: true })),
  "✅ wiki and 22 more are deployed to prod, and kiosk and 2 more are removed there": prod({
    apps: { commit, listed: [{ name: "wiki" }, { name: "kiosk", isRemoved: true }], more: 24, moreRemoved: 2 },
  }),
  "✅ This pull request is deployed to dev and prod, and cart is removed from prod": [
    dev,
    ...prod(of({ name: "cart", isRemoved: true })),
  ],
  "⏳ The removal of cart is deploying to prod": prod({ ...of({ name: "cart", isRemoved: true }), state: "inProgress" }),
  "✅ shop 1.4 (set in values) is deployed to prod": prod(of({ name: "shop", version: "1.4", isSetInValues: true })),
  "✅ shop is deployed to prod, after #7": prod({ by: "#7", commit: other }),
  "✅ shop 2.4.1 was deployed to prod; later changed by #9": prod({ notes: { changedSince: "#9" } }),
  "⚠️ shop 2.4.1 is crashing in prod": [dev, ...prod({ ...waiting, podFault: "crash" })],
  "⚠️ shop 2.4.1 has an image pull error in prod": prod({ ...waiting, podFault: "image" }),
  "✅ web is deployed to 3 clusters": [
    ofGitRepo("pay", { state: "failed", changed: false, detail: standing("none") }),
    ofGitRepo("web"),
  ],
  "⏳ shop 2.4.1 is waiting to deploy to prod": prod(waiting),
  "⚠️ shop 2.4.1 is blocked in prod by #6": [{ ...failedRow("prod"), by: "#6" }],
  "↩️ This change to shop was reverted in prod by #2": prod({ state: "reverted", by: "#2" }),
  "↪️ This change to shop was superseded in prod by #2; shop 2.4.1 is deployed": prod({
    state: "replaced",
    by: "#2",
    notes: { isSuperseded: true },
  }),
  "↪️ Part of this change to shop was superseded in prod by #2; shop 2.4.1 is deployed": prod({ state: "replaced", by: "#2" }),
  "⚠️ This change to shop is not confirmed in prod": prod({ state: "unconfirmed" }),
  [`↩️ shop was rolled back in prod to ${other}`]: prod({ state: "rolledBack", rolledBackTo: other }),
  [`⚠️ This change to shop in prod: No longer deployed: history was rewritten to ${other}`]: prod({
    state: "rewritten",
    rolledBackTo: other,
  }),
  "🗑️ shop was removed from prod": prod({ state: "removed", ready: 0, total: 0 }),
};
