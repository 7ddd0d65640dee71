import { expect, test } from "vitest";
import { applyAppNamesToCause, formatCause } from "./cause-text.ts";
import { parseCause } from "../../released/cause.ts";

const [cart, pay] = ["cart", "pay"].map((name) => ({ name, bundle: `house-apps-${name}` }));
const otherNameOf = (bundle: string) => (bundle === "house-apps-db" ? "db" : undefined);

test.each([
  ["house-apps-cart: Deployment shop/cart is missing", "Deployment shop/cart is missing"],
  ["on c1, house-apps-cart: new Pods are not ready", "on c1, new Pods are not ready"],
  ["cart: image cart:2 cannot be pulled (seen on c1)", "image cart:2 cannot be pulled (seen on c1)"],
  ["house-apps-db: new Pods are not ready", "db: new Pods are not ready"],
  ["waiting for house-apps-db, queue", "waiting for db, queue"],
  ["Fleet uninstalled house-apps-cart before this error: no such path", "Fleet uninstalled cart before this error: no such path"],
  ["no answer (bundle house-apps-cart, cluster c7)", "no answer (cluster c7)"],
  [
    'Deployment shop/house-apps-cart: secret "house-apps-cart" not found',
    'Deployment shop/house-apps-cart: secret "house-apps-cart" not found',
  ],
])("below a line about cart, %j reads %j", (cause, text) => {
  expect(formatCause(applyAppNamesToCause(parseCause(cause), { listed: [cart!] }, otherNameOf))).toBe(text);
});

test("among several apps, a cause names its app", () => {
  const cause = "house-apps-cart: new Pods are not ready";
  const texts = [{ listed: [cart!, pay!] }, { listed: [cart!], more: 4 }].map((it) =>
    formatCause(applyAppNamesToCause(parseCause(cause), it)),
  );
  expect(texts).toEqual(["cart: new Pods are not ready", "cart: new Pods are not ready"]);
});
