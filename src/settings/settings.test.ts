import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { samplePrivateKey } from "../../test/support/samples/private-key.ts";
import { readSettings, type Settings } from "./settings.ts";
import { validateSettings } from "./validate-settings.ts";
import type { Setting } from "./setting.ts";
import { settingsTable } from "./settings-table.ts";

const app = { APP_ID: "7", PRIVATE_KEY: samplePrivateKey, WEBHOOK_SECRET: "hush" };

const folder = mkdtempSync(join(tmpdir(), "signalman-settings-"));
const keyPath = join(folder, "key.pem");
writeFileSync(keyPath, samplePrivateKey);
afterAll(() => rmSync(folder, { recursive: true }));

function settingsOf(args: readonly string[], env: Readonly<Record<string, string>> = {}): Settings {
  // replay has no rules beyond the single values; run's own are tested below.
  const read = readSettings("demo", { args, env });
  if (read.kind !== "settings") throw new Error(JSON.stringify(read));
  return read.settings;
}

function refusedFor(args: readonly string[], env: Readonly<Record<string, string>> = {}): readonly string[] {
  const read = readSettings("run", { args, env });
  if (read.kind !== "refused") return [];
  // Tests run without the flag that run needs.
  return read.problems.filter((it) => it.code !== "UnsafeRuntime").map((it) => `${it.code}: ${it.message}`);
}

describe("where a value comes from", () => {
  test("a flag wins over a variable, a variable over the default", () => {
    expect(settingsOf([]).port).toBe(3000);
    expect(settingsOf([], { PORT: "3001" }).port).toBe(3001);
    expect(settingsOf(["--port=3002"], { PORT: "3001" }).port).toBe(3002);
    expect(settingsOf(["--port", "3002"]).port).toBe(3002);
  });

  test("an empty variable counts as unset, an empty flag is rejected", () => {
    expect(settingsOf([], { PORT: "" }).port).toBe(3000);
    expect(readSettings("demo", { args: ["--port="], env: {} })).toMatchObject({ kind: "refused" });
  });

  test("switches: --no-app turns the GitHub App off, --once turns on", () => {
    expect(settingsOf([])).toMatchObject({ once: false, app: true, watcher: true });
    expect(settingsOf(["--once"]).once).toBe(true);
    expect(refusedFor(["--no-app"])).toEqual([]);
  });

  test("a list is given by several flags", () => {
    const read = readSettings("replay", {
      args: ["--notification=a.yaml", "x.gz", "--notification", "b.yaml", "--", "-y.gz"],
      env: {},
    });
    expect(read).toMatchObject({
      kind: "settings",
      settings: { notifications: ["a.yaml", "b.yaml"] },
      operands: ["x.gz", "-y.gz"],
    });
  });

  test("a list is given by one variable, with commas between", () => {
    const grants = (env: Readonly<Record<string, string>>, args: readonly string[] = []) => {
      const read = readSettings("render", { args, env });
      return read.kind === "settings" ? read.settings.repositoryPolicy : read;
    };
    const args = ["--repository-policy=team-a=acme/shop", "--repository-policy=team-b=acme/pay"];
    expect(grants({ REPOSITORY_POLICY: "team-a=acme/shop, team-b=acme/pay,\n" })).toEqual(grants({}, args));
    expect(grants({ REPOSITORY_POLICY: "team-a=acme/shop,team-b" })).toMatchObject({
      problems: [{ message: expect.stringContaining('REPOSITORY_POLICY "team-b"') as string }],
    });
  });

  test("a grant may end with :comments, and with no other word", () => {
    const read = (grants: string) => readSettings("render", { args: [], env: { REPOSITORY_POLICY: grants } });
    expect(read("a=acme/cart:comments,b=git.example.com:acme/*:comments")).toMatchObject({
      settings: {
        repositoryPolicy: [
          { namespace: "a", repository: "acme/cart", only: "comments" },
          { namespace: "b", host: "git.example.com", repository: "acme/*", only: "comments" },
        ],
      },
    });
    expect(read("a=acme/cart:comment")).toMatchObject({
      problems: [{ message: expect.stringContaining("To allow only comments, use team-a=acme/shop:comments.") as string }],
    });
  });

  test("a trailing newline in a variable is dropped, because Secrets that are created from files have one", () => {
    const read = (env: Readonly<Record<string, string>>) => readSettings("render", { args: [], env });
    expect(read({ GITHUB_TOKEN: "hush\n", GHE_HOST: "ghe.example.com\r\n" })).toMatchObject({
      settings: { gitHubToken: "hush", gheHost: "ghe.example.com" },
    });
    expect(read({ APP_ID: "7\n", PRIVATE_KEY: samplePrivateKey, GITHUB_TOKEN: "\n" })).toMatchObject({
      settings: { appId: 7, gitHubToken: "" },
    });
    expect(refusedFor(["--no-watcher"], { ...app, WEBHOOK_SECRET: "\n" })[0]).toContain("WEBHOOK_SECRET is not set or empty");
  });

  test.each([JSON.stringify(samplePrivateKey), `'${samplePrivateKey}'\n`])(
    "a private key in quotes is accepted, as in env files",
    (key) => {
      expect(readSettings("render", { args: ["-"], env: { APP_ID: "7", PRIVATE_KEY: key } }).kind).toBe("settings");
    },
  );

  test("a subcommand ignores variables that it does not use", () => {
    expect(readSettings("check", { args: ["-"], env: { PORT: "x", LOG_LEVEL: "loud" } })).toMatchObject({
      kind: "settings",
      operands: ["-"],
    });
  });
});

describe("startup errors", () => {
  const refused: readonly (readonly [string, readonly string[], Readonly<Record<string, string>>])[] = [
    ["WEBHOOK_SECRET unset, and nothing else to do", ["--no-watcher"], { APP_ID: "7", PRIVATE_KEY: samplePrivateKey }],
    ["a Secret without APP_ID", [], { ...app, APP_ID: "" }],
    ["a Secret without PRIVATE_KEY", [], { ...app, PRIVATE_KEY: "" }],
    ["a Secret with WEBHOOK_SECRET alone", [], { WEBHOOK_SECRET: "hush" }],
    ["an App without a key, without its endpoint", ["--no-app"], { APP_ID: "7" }],
    ["two keys", [], { ...app, PRIVATE_KEY_PATH: "/key.pem" }],
    ["a token beside the GitHub App", [], { ...app, GITHUB_TOKEN: "t" }],
    ["two addresses of GitHub", [], { ...app, GHE_HOST: "ghe.example.com", GITHUB_API_URL: "https://api.example.com" }],
    ["GHE_HOST with a scheme", [], { ...app, GHE_HOST: "https://ghe.example.com" }],
    ["a key that is none", [], { ...app, PRIVATE_KEY: "hush" }],
    ["a key's file that is not there", [], { APP_ID: "7", PRIVATE_KEY_PATH: "/nowhere.pem" }],
    ["an address range that is none", ["--no-app", "--allow-egress=10.0.0.0/99"], {}],
    ["nothing to run", ["--no-app", "--no-watcher"], {}],
    ["a port that is none", ["--no-app"], { PORT: "70000" }],
    ["a level that is none", ["--no-app"], { LOG_LEVEL: "inof" }],
    ["an API URL that is none", ["--no-app"], { GITHUB_API_URL: "api.github.com" }],
    ["a name that no status context can have", ["--no-app"], { SIGNALMAN_NAME: "prod eu" }],
    ["an unknown flag", ["--no-ap"], {}],
    ["a flag of another subcommand", ["--no-app", "--commits=x"], {}],
    ["a flag without its value", ["--no-app", "--port"], {}],
    ["a switch with a value", ["--no-app=false"], {}],
    ["a secret as a flag", ["--no-app", "--webhook-secret=hush"], {}],
  ];

  test("name the value, what is allowed and the remedy", () => {
    const told = refused.map(([title, args, env]) => [`# ${title}`, ...refusedFor(args, env)].join("\n"));
    expect(told.join("\n")).toMatchInlineSnapshot(`
      "# WEBHOOK_SECRET unset, and nothing else to do
      MissingSetting: WEBHOOK_SECRET is not set or empty, so GitHub's webhooks cannot be verified. Set it to the GitHub App's webhook secret, or remove --no-watcher.
      # a Secret without APP_ID
      MissingSetting: APP_ID is not set. Set it to the ID of the GitHub App, or start with --no-app.
      # a Secret without PRIVATE_KEY
      MissingSetting: Neither PRIVATE_KEY nor PRIVATE_KEY_PATH is set. Set one of them to the GitHub App's private key, or start with --no-app.
      # a Secret with WEBHOOK_SECRET alone
      MissingSetting: APP_ID is not set. Set it to the ID of the GitHub App, or start with --no-app.
      MissingSetting: Neither PRIVATE_KEY nor PRIVATE_KEY_PATH is set. Set one of them to the GitHub App's private key, or start with --no-app.
      # an App without a key, without its endpoint
      MissingSetting: Neither PRIVATE_KEY nor PRIVATE_KEY_PATH is set. Set one of them to the GitHub App's private key.
      # two keys
      SettingConflict: PRIVATE_KEY and PRIVATE_KEY_PATH are both set. Set only one of them.
      # a token beside the GitHub App
      SettingConflict: GITHUB_TOKEN is set and the GitHub App is enabled. Remove GITHUB_TOKEN, or unset APP_ID and start with --no-app.
      # two addresses of GitHub
      SettingConflict: GHE_HOST and GITHUB_API_URL point to different APIs. Set only one of them.
      # GHE_HOST with a scheme
      InvalidSetting: GHE_HOST is not a valid hostname. Omit https:// and any path.
      # a key that is none
      InvalidSetting: PRIVATE_KEY does not contain a private key. Use the .pem file that GitHub generated for the GitHub App, either unchanged or base64-encoded.
      # a key's file that is not there
      InvalidSetting: PRIVATE_KEY_PATH points to /nowhere.pem, which cannot be read (ENOENT). Set it to the GitHub App's .pem file.
      # an address range that is none
      InvalidSetting: --allow-egress "10.0.0.0/99" is not a CIDR, an IP address or a host suffix. Allowed: "10.0.0.0/8", "fd00::/8", "192.0.2.7", "corp.example.com".
      # nothing to run
      SettingConflict: --no-app and --no-watcher together leave nothing to run. Remove one of them.
      # a port that is none
      InvalidSetting: PORT "70000" is not an integer from 0 to 65535.
      # a level that is none
      InvalidSetting: LOG_LEVEL "inof" is not one of trace, debug, info, warn, error, fatal. Did you mean "info"?
      # an API URL that is none
      InvalidSetting: GITHUB_API_URL "api.github.com" is not a URL that starts with https:// or http://.
      # a name that no status context can have
      InvalidSetting: SIGNALMAN_NAME "prod eu" is not a valid name. Use at most 40 letters, digits, "-", "_" or ".", and start and end with a letter or digit.
      # an unknown flag
      UnknownFlag: unknown flag --no-ap. Did you mean --no-app?
      # a flag of another subcommand
      UnknownFlag: unknown flag --commits. See "signalman run --help".
      # a flag without its value
      InvalidSetting: --port requires a value. Use --port=VALUE.
      # a switch with a value
      InvalidSetting: --no-app does not take a value. Remove the value.
      # a secret as a flag
      UnknownFlag: unknown flag --webhook-secret. See "signalman run --help"."
    `);
  });

  test.each([
    ["an App", [], app],
    ["an App whose key is in a file", [], { APP_ID: "7", PRIVATE_KEY_PATH: keyPath, WEBHOOK_SECRET: "hush" }],
    ["an App without its endpoint", ["--no-app"], { APP_ID: "7", PRIVATE_KEY: samplePrivateKey }],
    ["an App without a webhook secret", [], { ...app, WEBHOOK_SECRET: "" }],
    ["a token", ["--no-app"], { GITHUB_TOKEN: "t" }],
    ["a token alone", [], { GITHUB_TOKEN: "t" }],
    ["neither, where the GitHub App may come later", [], {}],
  ])("none for %s", (_, args, env) => {
    expect(refusedFor(args, env)).toEqual([]);
  });

  test("render and send reject an App without a key, or both an App and a token, and require neither", () => {
    for (const subcommand of ["render", "send"] as const) {
      const said = (env: Readonly<Record<string, string>>) => {
        const read = readSettings(subcommand, { args: [], env });
        return read.kind === "refused" ? read.problems.map((it) => it.message) : [];
      };
      expect(said({})).toEqual([]);
      expect(said({ GITHUB_TOKEN: "t" })).toEqual([]);
      expect(said({ APP_ID: "7" })).toEqual([
        "Neither PRIVATE_KEY nor PRIVATE_KEY_PATH is set. Set one of them to the GitHub App's private key.",
      ]);
      expect(said({ APP_ID: "7", PRIVATE_KEY: samplePrivateKey, GITHUB_TOKEN: "t" })).toEqual([
        "GITHUB_TOKEN is set and the GitHub App is enabled. Remove GITHUB_TOKEN, or unset APP_ID.",
      ]);
    }
  });

  test("a subcommand that takes only flags rejects operands", () => {
    expect(refusedFor(["--no-app", "--allow-egress", "10.0.0.0/8", "fd00::/8"])).toEqual([
      'WrongArguments: expected only flags, but found "fd00::/8". Repeat the flag for each value, or see "signalman run --help".',
    ]);
    for (const subcommand of ["demo", "setup"] as const) {
      expect(readSettings(subcommand, { args: ["x"], env: {} })).toMatchObject({ problems: [{ code: "WrongArguments" }] });
    }
  });

  test("run rejects the name that is reserved for send", () => {
    expect(refusedFor(["--no-app", "--name=trial"])).toEqual([
      'InvalidSetting: SIGNALMAN_NAME (--name) is "trial", which is reserved for "signalman send". Choose another name.',
    ]);
  });

  test("no error repeats a secret", () => {
    const env = {
      APP_ID: "7",
      PRIVATE_KEY: "hush",
      WEBHOOK_SECRET: "hush",
      GITHUB_TOKEN: "hush",
      PRIVATE_KEY_PATH: "x",
      PORT: "-1",
    };
    const told = refusedFor([], env).join("\n");
    expect(told).not.toBe("");
    expect(told).not.toContain("hush");
  });

  test("only run fails if code can be generated from strings, as it can in this test", () => {
    const read = readSettings("run", { args: ["--no-app"], env: {} });
    expect(read).toMatchObject({ kind: "refused", problems: [{ code: "UnsafeRuntime" }] });
    expect(validateSettings("check", settingsOf([]))).toEqual([]);
  });
});

describe("help", () => {
  test("is requested with --help and -h, regardless of other arguments", () => {
    expect(readSettings("run", { args: ["--help"], env: {} })).toEqual({ kind: "help" });
    expect(readSettings("run", { args: ["-h", "--nonsense"], env: {} })).toEqual({ kind: "help" });
  });
});

test("secrets have no flags, because all users can see a process's flags", () => {
  const secrets = (Object.values(settingsTable) as readonly Setting[]).filter((it) => it.isSecret === true);
  expect(secrets.map((it) => [it.variable, it.flag])).toEqual([
    ["PRIVATE_KEY", undefined],
    ["WEBHOOK_SECRET", undefined],
    ["GITHUB_TOKEN", undefined],
    ["HTTPS_PROXY", undefined],
    ["HTTP_PROXY", undefined],
    ["GIT_HOST_TOKEN", undefined],
  ]);
});

test("proxy variables may be uppercase or lowercase; an invalid proxy is rejected and not printed", () => {
  expect(
    refusedFor(["--no-app"], { HTTPS_PROXY: "http://ann:p%40ss@proxy.example:3128", http_proxy: "proxy.example:8080" }),
  ).toEqual([]);
  expect(refusedFor(["--no-app"], { https_proxy: "socks5://ann:hunter2@proxy.example" })).toEqual([
    "InvalidSetting: HTTPS_PROXY is not a valid proxy URL. Use http://HOST:PORT or https://HOST:PORT, and percent-encode the user and password.",
  ]);
  expect(refusedFor(["--no-app"], { NO_PROXY: ".svc, a b" })).toEqual([
    'InvalidSetting: NO_PROXY contains "a b", which is not *, a CIDR, an IP address or a hostname. Example: "10.0.0.0/8,.example.com".',
  ]);
});
