import { describe, expect, test } from "vitest";
import { differencesFor, type Output } from "../../../simulator/checkers/owners-apart.ts";
import { specFields } from "../../../simulator/simulation/drawn-spec.ts";
import { platformNamespace } from "../../../simulator/simulation/shared-cluster.ts";
import { drawTenant, layouts, playShared, type Tenant, tenantNamespace } from "../../../simulator/simulation/shared-story.ts";

const alone = (await playShared({ word: "amber", tenant: null })).outputs;

/** How the tenant affects the platform's outputs, and how the platform's private data affects the tenant's outputs. */
async function crossings(tenant: Tenant): Promise<{ readonly changed: readonly string[]; readonly learnt: readonly string[] }> {
  const amber = (await playShared({ word: "amber", tenant })).outputs;
  const jade = (await playShared({ word: "jade", tenant })).outputs;
  return { changed: differencesFor(platformNamespace, alone, amber), learnt: differencesFor(tenantNamespace, amber, jade) };
}

const firstSeed = Number(process.env["PROPERTY_SEED"] ?? 1) * specFields.length;

describe("a tenant without a grant can neither change the platform's outputs nor read its data", () => {
  test.each(specFields.map((field, index) => [field.join("."), firstSeed + index] as const))("%s, seed %i", async (_, seed) => {
    const tenant = drawTenant(seed);
    expect(await crossings(tenant), JSON.stringify(tenant)).toEqual({ changed: [], learnt: [] });
  });
});

const plain: Tenant = {
  spec: { destinations: [{ name: "chat", suspend: false }] },
  repo: "https://github.com/acme/shop.git",
  canClone: true,
  imitates: false,
  answer: 204,
  grants: [],
};
const grant = { namespace: tenantNamespace, repository: "acme/shop" };

function textOf(outputs: readonly Output[], owner: string): string {
  return outputs.flatMap((it) => (it.owner === owner ? it.text : [])).join("\n");
}

test("both halves of the property fail for a tenant with a grant, which gets titles and authors", async () => {
  const { changed, learnt } = await crossings({ ...plain, grants: [grant] });
  expect(changed).toContainEqual(expect.stringMatching(/^git host: /));
  expect(learnt).toContainEqual(expect.stringMatching(/^webhook /));
  const { outputs } = await playShared({ word: "amber", tenant: { ...plain, grants: [grant] } });
  for (const text of ["Title amber", "Author amber", "Commit amber"]) expect(textOf(outputs, tenantNamespace)).toContain(text);
});

describe.each(Object.keys(layouts) as (keyof typeof layouts)[])("a tenant that changes the method, as %s,", (layout) => {
  const tenant = { ...plain, layout, spec: { destinations: [{ name: "chat", webhook: { method: "PUT" } }] } };

  test("sends its request without the platform's secrets", async () => {
    expect(await crossings(tenant)).toEqual({ changed: [], learnt: [] });
    expect(textOf((await playShared({ word: "amber", tenant })).outputs, tenantNamespace)).toContain('"method":"PUT"');
  });
});

async function requestsOf(tenant: Tenant): Promise<readonly Output[]> {
  return (await playShared({ word: "amber", tenant })).outputs.filter(({ place }) => /^(webhook|git host)/.test(place));
}

test.each([{ when: "prodution" }, { webhook: { format: "template" } }])(
  "a new override that is invalid changes no request: %j",
  async (fields) => {
    const tenant = { ...plain, newOverride: { destinations: [{ name: "chat", ...fields }] } };
    expect(await crossings(tenant)).toEqual({ changed: [], learnt: [] });
    expect(await requestsOf(tenant)).toEqual(await requestsOf(plain));
  },
);

describe("a tenant's saved spec has the rights that the same spec has today", () => {
  const url = "https://tenant.example.com";
  const foreignSecret = { bearer: { secretRef: { namespace: "signalman", name: "token", key: "value" } } };

  test.each([
    ["another URL for the platform's token", { name: "chat", webhook: { url } }],
    ["a status, after its grant was withdrawn", { name: "own", github: { commitStatus: { context: "own" } } }],
    ["a Secret of another namespace", { name: "own", webhook: { url, auth: foreignSecret } }],
  ])("%s", async (_, destination) => {
    const tenant = { ...plain, spec: { destinations: [destination] } };
    expect(await crossings({ ...tenant, isEditedBadly: true })).toEqual({ changed: [], learnt: [] });
    expect(await requestsOf({ ...tenant, isEditedBadly: true })).toEqual(await requestsOf(tenant));
  });
});

test("a tenant that names a Notification in the platform's namespace overrides only its own one with that name", async () => {
  const spec = { overrides: "log", destinations: [{ name: "log", suspend: true }] };
  expect(await crossings({ ...plain, layout: "ownName", spec })).toEqual({ changed: [], learnt: [] });
});

test("a tenant that pins a commit which it cannot clone is notified of the failure, but gets no data of the commit", async () => {
  const { outputs } = await playShared({ word: "amber", tenant: { ...plain, canClone: false } });
  const webhooks = outputs.filter((it) => it.place.startsWith("webhook"));
  expect(textOf(webhooks, tenantNamespace)).toContain("GitRepoFailed");
  expect(textOf(outputs, tenantNamespace)).not.toContain("amber");
});

test("a tenant's 429 at the platform's URL delays only its own messages, not the platform's", async () => {
  const { outputs } = await playShared({ word: "amber", tenant: { ...plain, answer: 429 } });
  const times = outputs.filter((it) => it.place.includes("/log/same:")).map((it) => Number(/\d+/.exec(it.text)));
  expect(times.filter((it) => it < 600_000)).toHaveLength(1);
  expect(differencesFor(platformNamespace, alone, outputs).filter((it) => it.startsWith("webhook"))).toEqual([]);
});

describe("a tenant that may comment", () => {
  /** The comments on the pull request whose commit fails. The tenant writes last. */
  async function commentsWith(pullRequestComment: object): Promise<readonly string[]> {
    const spec = { destinations: [{ name: "pr", github: { pullRequestComment } }] };
    const { repository } = await playShared({
      word: "amber",
      tenant: { ...plain, spec, grants: [{ ...grant, only: "comments" }] },
    });
    return repository.comments.filter((it) => it.pullRequest === 12).map((it) => it.body);
  }

  test("has its rows in the platform's comment", async () => {
    expect(await commentsWith({ cherryPicks: true })).toEqual([
      expect.stringMatching(/### ❌ .* failed in .*team-a\/pinned and fleet-default\/shop-prod/),
    ]);
  });

  test("gets a separate comment for a custom text, and neither comment has the other's rows", async () => {
    const [ofPlatform, ...others] = await commentsWith({ body: "Deployed:{{#each rows}} {{gitRepo}}{{/each}}" });
    expect(ofPlatform).toMatch(/^<!-- signalman:v1 shared\/\/all\/pr -->\n### ❌ shop failed[^]*fleet-default\/shop-prod/);
    expect(ofPlatform).not.toContain(tenantNamespace);
    expect(others.map((it) => it.replace(/\n\n<!-- signalman:repository .*/, ""))).toEqual([
      "<!-- signalman:v1 shared//all@team-a/pr -->\nDeployed: team-a/joined team-a/pinned",
    ]);
  });
});
