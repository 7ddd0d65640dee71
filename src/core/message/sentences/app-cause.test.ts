import { expect, test } from "vitest";
import { causeAbout } from "./app-cause.ts";

const [cart, pay] = ["cart", "pay"].map((name) => ({ name, bundle: `house-apps-${name}` }));
const otherNameOf = (bundle: string) => (bundle === "house-apps-db" ? "db" : undefined);

test.each([
  ["house-apps-cart: Deployment shop/cart is missing", "Deployment shop/cart is missing"],
  [
    "1/2 clusters ready, 1 updating: c1: house-apps-cart: new Pods are not ready",
    "1/2 clusters ready, 1 updating: c1: new Pods are not ready",
  ],
  ["cart: image cart:2 cannot be pulled (seen on c1)", "image cart:2 cannot be pulled (seen on c1)"],
  ["house-apps-db: new Pods are not ready", "db: new Pods are not ready"],
  ["waiting for house-apps-db, queue", "waiting for db, queue"],
  [
    "Fleet uninstalled house-apps-cart, then could not apply this commit",
    "Fleet uninstalled cart, then could not apply this commit",
  ],
  ["no answer (bundle house-apps-cart, cluster c7)", "no answer (cluster c7)"],
  [
    'Deployment shop/house-apps-cart: secret "house-apps-cart" not found',
    'Deployment shop/house-apps-cart: secret "house-apps-cart" not found',
  ],
])("below a line about cart, %j reads %j", (cause, text) => {
  expect(causeAbout(cause, { listed: [cart!] }, otherNameOf)).toBe(text);
});

test("among several apps, a cause says whose it is", () => {
  const cause = "house-apps-cart: new Pods are not ready";
  const texts = [{ listed: [cart!, pay!] }, { listed: [cart!], more: 4 }].map((it) => causeAbout(cause, it));
  expect(texts).toEqual(["cart: new Pods are not ready", "cart: new Pods are not ready"]);
});
