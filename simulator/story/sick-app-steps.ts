import { demoNames, type DemoWorld } from "../demo-world.ts";
import { deployed, expectAppEvent, expectComment, expectStatus } from "./expectation.ts";

const cart = { gitRepo: demoNames.gitRepo, path: "cart", cluster: "tokyo" };

/** Two apps of one GitRepo fail one after the other. Each has its own alert, which is resolved separately. */
export const sickAppSteps = [
  {
    title: "A pull request breaks search by adding a resource of an unknown kind. The app stays broken for now",
    act: async (world: DemoWorld) => {
      const { sha } = await world.mergeChange("Add a search index", { "search/index.yaml": "kind: Nothing\n" });
      return [expectAppEvent("AppFailed", "search"), expectStatus(sha, "failure", /\bsearch\b.* failed in /)];
    },
  },
  {
    title: "A pull request changes web. It succeeds, because its status covers only the apps that it changed",
    act: async (world: DemoWorld) => {
      const { number, sha, headSha } = await world.mergeChange("Greet visitors", { "web/greeting.yaml": "kind: ConfigMap\n" });
      return [
        ...[sha, headSha].map((it) => expectStatus(it, "success", deployed("web"))),
        expectComment(number, /✅ A change to web \(version 2.4.1\) is deployed/),
      ];
    },
  },
  {
    title: "Someone deletes the cart Deployment on tokyo. The GitRepo is already failing, but cart gets a separate alert",
    act: async (world: DemoWorld) => {
      world.act((fleet) => fleet.deleteWorkload(cart));
      return [expectAppEvent("AppFailed", "cart")];
    },
  },
  {
    title: "The Deployment is restored. The alert for cart is resolved, and the alert for search stays open",
    act: async (world: DemoWorld) => {
      world.act((fleet) => fleet.setWhole(cart, true));
      return [expectAppEvent("AppRecovered", "cart")];
    },
  },
  {
    title: "A pull request fixes search, and its alert is resolved too",
    act: async (world: DemoWorld) => {
      const { sha, headSha } = await world.mergeChange("Fix the index", { "search/index.yaml": "kind: ConfigMap\n" });
      return [
        expectAppEvent("AppRecovered", "search"),
        ...[sha, headSha].map((it) => expectStatus(it, "success", deployed("search"))),
      ];
    },
  },
];
