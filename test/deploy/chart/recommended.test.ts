import { expect, test } from "vitest";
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
  "with %s, one value stands for seven",
  (host) => expect(recommended(host)).toEqual(render({ set: [...singleValues, host] })),
);

test("it uses only labelled Secrets, and binds no role to a group of the system", () => {
  const objects = recommended("board.enabled=true");
  expect(podsOf(objects).containers[0].args).toContain("--require-secret-label");
  expect(objects.has("ClusterRole signalman-secrets")).toBe(false);
  expect(JSON.stringify([...objects.values()].map((it) => it["subjects"]))).not.toContain("system:");
  expect(objects.get("RoleBinding signalman-lease-reader")?.["subjects"]).toMatchObject([{ name: "signalman-board" }]);
});

test.each(releasedDefaults)("%s overrides it, and leaves the rest", (value) => {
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

test("without a git host it limits the rights, and makes no ClusterNotification", () => {
  const set = [...singleValues.slice(1), "github.enabled=false"];
  expect(recommended("github.enabled=false")).toEqual(render({ set }));
});

test.each([
  ["recommended=yes", /recommended.*boolean/],
  ["secrets.namespaces=team-a", /namespaces.*array/],
  ["secrets.requireLabel=no", /requireLabel.*auto.*true, false/],
])("%s is refused", (value, cause) => expect(refusal({ set: [value] })).toMatch(cause));
