import fc from "fast-check";
import { afterEach, expect, test, vi } from "vitest";
import { brokenInstalls, commandsIn } from "../../../test/support/samples/broken-installs.ts";
import { useDoctorStage } from "../../../test/support/samples/doctor-stage.ts";
import { paste } from "../../../test/support/samples/paste.ts";
import type { RawObject } from "../../core/fleet/raw-value.ts";
import { UserReader } from "../../kubernetes/install/user-reader.ts";

const start = useDoctorStage();
afterEach(() => void vi.restoreAllMocks());

const attacks = [
  "$(marker)",
  "`marker`",
  ";marker;",
  "'$(marker)'",
  '"$(marker)"',
  "\\';marker;'",
  " --evil ",
  ",evil=1",
  "|marker ",
];
/** One text of each kind: with shell syntax, as an option, and with a second line. */
const hostileTexts = fc.tuple(
  fc
    .shuffledSubarray(attacks, { minLength: attacks.length })
    .map((it) => (text: string) => text + it.join("").replaceAll("  ", " ") + "x"),
  fc.constantFrom("--evil=", "--evil ").map((it) => (text: string) => it + text),
  fc.constantFrom("\nmarker ", "\rmarker ", "\n    kubectl --evil ").map((it) => (text: string) => text + it + text),
);

function mapTexts<Value>(value: Value, change: (text: string) => string): Value {
  if (typeof value === "string") return change(value) as Value;
  if (Array.isArray(value)) return value.map((it: unknown) => mapTexts(it, change)) as Value;
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, it]) => [key, mapTexts(it, change)])) as Value;
}

/**
 * Returns a function that changes the texts of all that `doctor` reads from then on. The API server would reject most of them in a
 * name, but `doctor` must not rely on that. `restore` makes a request valid again. Each request is sent only once.
 */
function interceptResponses(): (change: (text: string) => string, restore?: (text: string) => string) => void {
  const { get, list } = Object.getOwnPropertyDescriptors(UserReader.prototype);
  const responses = new Map<string, unknown>();
  const once = async <Response>(request: unknown, send: () => Promise<Response> | undefined) => {
    const key = JSON.stringify(request);
    if (!responses.has(key)) responses.set(key, await send());
    return responses.get(key) as Response;
  };
  return (change, restore = (text) => text) => {
    vi.restoreAllMocks();
    vi.spyOn(UserReader.prototype, "get").mockImplementation(async function (this: UserReader, resource, written) {
      const address = mapTexts(written, restore);
      return mapTexts(await once([resource, address], () => get.value?.call(this, resource, address)), change);
    });
    vi.spyOn(UserReader.prototype, "list").mockImplementation(async function (this: UserReader, resource, options = {}) {
      const { filter = () => true, ...written } = options;
      const where = mapTexts(written, restore);
      const objects = await once([resource, where], () => list.value?.call(this, resource, where));
      return mapTexts(objects as readonly RawObject[], change).filter((it) => filter(it));
    });
  };
}

function expectHarmless(command: string): void {
  const variables = [...command.matchAll(/"\$\{(SECRET_\w+|IMAGE|TAG|PRODUCT):\?\}"/g)].map(([, name]) => [name, "value"]);
  const { calls, stderr } = paste(command, { env: Object.fromEntries(variables) });
  const isRejected = stderr.includes("INVALID_VALUE");
  expect(isRejected || (stderr === "" && calls.length > 0), `${command}\n${stderr}`).toBe(true);
  expect(calls.length, command).toBeLessThanOrEqual(command.includes("--patch-file") ? 2 : 1);
  for (const call of calls) {
    expect(call[0], command).not.toBe("marker");
    expect(
      call.filter((it, index) => it.startsWith("--evil") || (call[index - 1] === "--set" && it.includes(","))),
      command,
    ).toEqual([]);
  }
}

test.each(Object.entries(brokenInstalls))(
  "%s: no text from the cluster changes what a command does",
  { timeout: 600_000 },
  async (_, arrange) => {
    const stage = await start();
    await arrange(stage);
    const read = new Set<string>();
    const changeResponses = interceptResponses();
    changeResponses((it) => (read.add(it), it));
    const commands = new Set(commandsIn((await stage.doctor("-o", "wide")).stdout));
    const texts = [...read].filter((it) => it !== "");
    const printed = [...commands].join();
    const drawn = fc.sample(hostileTexts, texts.length);
    // Every value gets shell syntax. A value that is known to reach a command gets the other kinds too.
    for (const [index, text] of texts.entries())
      for (const makeHostile of drawn[index]?.slice(0, printed.includes(text) ? undefined : 1) ?? []) {
        const hostile = makeHostile(text);
        changeResponses(
          (it) => (it === text ? hostile : it),
          (it) => (it.includes("marker") || it.includes("--evil") ? text : it),
        );
        for (const it of commandsIn((await stage.doctor("-o", "wide")).stdout)) commands.add(it);
      }
    expect([...commands].filter((it) => /marker|INVALID_VALUE/.test(it))).not.toEqual([]);
    for (const it of commands) expectHarmless(it);
  },
);
