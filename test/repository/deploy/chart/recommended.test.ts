import { expect, test } from "vitest";
import type { RenderOptions } from "../../../../scripts/generate/helm.ts";
import { readmeInstall } from "../../../support/samples/readme-install.ts";
import { podsOf, refusal, render } from "./render.ts";

const singleValues = [
  "clusterNotification.enabled=true",
  "clusterNotification.unchanged=skip",
  "clusterNotification.announceFailures=true",
  "clusterNotification.history=true",
  "secrets.namespaces={fleet-default}",
  "secrets.requireLabel=true",
  "leaseReaderGroups=null",
];

/** The defaults of the released charts, which an installation without `recommended` must keep. */
const releasedDefaults = [
  "clusterNotification.enabled=false",
  "clusterNotification.unchanged=",
  "clusterNotification.announceFailures=false",
  "clusterNotification.history=false",
  "secrets.namespaces={*}",
  "secrets.requireLabel=false",
  "leaseReaderGroups={system:authenticated}",
];

const recommended = (...set: string[]) => render({ set: ["recommended=true", ...set] });

test.each(["github.enabled=true", "gitea.apiUrl=https://a.example.com,github.enabled=false"])(
  "with %s, one value is equivalent to seven separate values",
  (host) => expect(recommended(host)).toEqual(render({ set: [...singleValues, host] })),
);

test.each(["true", "false"])("the string %j means the same as the boolean", (value) => {
  expect(render({ flags: [`--set-string=recommended=${value}`] })).toEqual(render({ set: [`recommended=${value}`] }));
});

const destinationsOf = (options: RenderOptions) =>
  (render(options).get("ClusterNotification deployments")?.["spec"] as { destinations: object[] } | undefined)?.destinations;

test.each([
  ["github", "github.enabled=true"],
  ["gitea", "gitea.apiUrl=https://a.example.com"],
  ["gitlab", "gitlab.apiUrl=https://a.example.com"],
])("on %s, byApp gives the status the scope apps, and is otherwise the same as true", (name, host) => {
  const set = ["recommended=byApp", host];
  expect(destinationsOf({ set })?.[0]).toHaveProperty([name, "commitStatus"], { scope: "apps" });
  expect(destinationsOf({ set: ["recommended=true", host] })?.[0]).toHaveProperty([name, "commitStatus"], {});
  expect(render({ set })).toEqual(render({ set: [...singleValues, "clusterNotification.scope=apps", host] }));
  expect(render({ set: [...set, "clusterNotification.scope="] })).toEqual(recommended(host));
});

test("byApp installs what the tests without Helm use as the README's install", () => {
  const { name, spec } = readmeInstall();
  expect(render({ set: ["recommended=byApp"] }).get(`ClusterNotification ${name}`)?.["spec"]).toEqual(spec);
});

test("byApp also applies to a check run, and does not change an explicit scope", () => {
  const whole = { name: "whole", github: { commitStatus: { scope: "gitRepo" } } };
  const written = [whole, { name: "check", github: { checkRun: {} } }];
  const flags = [`--set-json=clusterNotification.spec.destinations=${JSON.stringify(written)}`];
  expect(destinationsOf({ set: ["recommended=byApp"], flags })).toMatchObject([
    whole,
    { github: { checkRun: { scope: "apps" } } },
    { name: "history" },
  ]);
});

test.each(["byApp", "true"])("%s works with the reused values of a chart that has no scope", (value) => {
  const set = [`recommended=${value}`];
  expect(render({ set: [...set, "clusterNotification.scope=null"] })).toEqual(render({ set }));
});

test("it uses only labelled Secrets, and binds no role to a system group", () => {
  const objects = recommended("board.enabled=true");
  expect(podsOf(objects).containers[0].args).toContain("--require-secret-label");
  expect(objects.has("ClusterRole signalman-secrets")).toBe(false);
  expect(JSON.stringify([...objects.values()].map((it) => it["subjects"]))).not.toContain("system:");
  expect(objects.get("RoleBinding signalman-lease-reader")?.["subjects"]).toMatchObject([{ name: "signalman-board" }]);
});

test.each(releasedDefaults)("%s overrides it, and does not change the other settings", (value) => {
  expect(recommended(value)).toEqual(render({ set: [...singleValues, value] }));
  expect(recommended(value)).not.toEqual(recommended());
});

test.each([[[]], [["clusterNotification.enabled=true"]]])("without it, the values %j keep the released defaults", (set) => {
  expect(render({ set })).toEqual(render({ set: [...releasedDefaults, ...set] }));
});

test.each([true, false])("with recommended=%s, null empties a list and does not bring its default back", (isOn) => {
  const objects = render({ set: [`recommended=${isOn}`, "secrets.namespaces=null", "leaseReaderGroups=null"] });
  expect([...objects.keys()].filter((it) => /Binding .*signalman-(secrets|lease-reader)/.test(it))).toEqual([]);
});

test("without a git host it limits the permissions, and creates no ClusterNotification", () => {
  const set = [...singleValues.slice(1), "github.enabled=false"];
  expect(recommended("github.enabled=false")).toEqual(render({ set }));
  expect(render({ set: ["recommended=byApp", "github.enabled=false"] })).toEqual(render({ set }));
});

test.each([
  ["recommended=yes", /recommended.*byApp.*true, false/],
  ["clusterNotification.scope=app", /scope.*apps.*gitRepo/],
  ["secrets.namespaces=team-a", /namespaces.*array/],
  ["secrets.requireLabel=no", /requireLabel.*auto.*true, false/],
])("%s is rejected", (value, cause) => expect(refusal({ set: [value] })).toMatch(cause));
