import { demoNames, type DemoWorld } from "../demo-world.ts";
import { deployed, expectAppEvent, expectComment, expectStatus } from "./expectation.ts";

const cart = { gitRepo: demoNames.gitRepo, path: "cart", cluster: "tokyo" };

/** Two apps of one GitRepo fail one after the other. Each has an alert of its own, and an end of its own. */
export const sickAppSteps = [
  {
    title: "A pull request breaks search with a kind that no cluster knows, and nobody fixes it",
    act: async (world: DemoWorld) => {
      const { sha } = await world.mergeChange("Index the shop", { "search/index.yaml": "kind: Nothing\n" });
      return [expectAppEvent("AppFailed", "search"), expectStatus(sha, "failure", /\bsearch\b.* failed in /)];
    },
  },
  {
    title: "A pull request changes web. It is green, because its status is about the apps that it changed",
    act: async (world: DemoWorld) => {
      const { number, sha, headSha } = await world.mergeChange("Greet visitors", { "web/greeting.yaml": "kind: ConfigMap\n" });
      return [
        ...[sha, headSha].map((it) => expectStatus(it, "success", deployed("web"))),
        expectComment(number, /✅ A change to web \(version 2.4.1\) is deployed/),
      ];
    },
  },
  {
    title: "Somebody deletes cart's Deployment in tokyo. The GitRepo is red already, and cart still gets an alert of its own",
    act: async (world: DemoWorld) => {
      world.act((fleet) => fleet.deleteWorkload(cart));
      return [expectAppEvent("AppFailed", "cart")];
    },
  },
  {
    title: "The Deployment is back. The alert of cart ends, and that of search stays open",
    act: async (world: DemoWorld) => {
      world.act((fleet) => fleet.setWhole(cart, true));
      return [expectAppEvent("AppRecovered", "cart")];
    },
  },
  {
    title: "search is fixed, and its alert ends too",
    act: async (world: DemoWorld) => {
      const { sha, headSha } = await world.mergeChange("Mend the index", { "search/index.yaml": "kind: ConfigMap\n" });
      return [
        expectAppEvent("AppRecovered", "search"),
        ...[sha, headSha].map((it) => expectStatus(it, "success", deployed("search"))),
      ];
    },
  },
];
