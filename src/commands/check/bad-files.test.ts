import { mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { afterEach, beforeEach, expect, test } from "vitest";
import { limits } from "../../core/limits.ts";
import { checkSource, type CheckFinding } from "./check-source.ts";
import { readSources } from "./source.ts";

const good = `apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: deployments, namespace: fleet-default }
spec:
  destinations:
    - name: status
      github:
        commitStatus: {}
`;
const bad = good.replace("commitStatus", "comitStatus");
const utf16 = (text: string) => Buffer.from(text, "utf16le").toString("utf8");
const levels = Array.from({ length: 9 }, (_, index) => `a${index + 1}: &a${index + 1} [${`*a${index}, `.repeat(9)}]`);

/** Files that each have one error that is not specific to Notifications. */
const badFiles: Readonly<Record<string, string>> = {
  "nothing in it": "",
  "only comments": "# here be Notifications\n",
  "only ends of documents": "---\n---\n",
  "a text": "hello\n",
  "a list": "- a\n- b\n",
  "UTF-16": utf16(`\ufeff${good}`),
  "UTF-16 without its mark": utf16(good),
  "Latin-1": good.replace("status", Buffer.from("Stätus", "latin1").toString("utf8")),
  "a NUL": good.replace("status", "sta\0tus"),
  "a colour in a comment": `${good}# \u001b[31mred\n`,
  "a tab that indents": good.replace("    - name", "\t- name"),
  "a no-break space that indents": good.replace("      github", "     \u00a0github"),
  "a name with a no-break space": good.replace("name: status", "name\u00a0: status"),
  "a no-break space after a colon": good.replace("spec:\n", "spec:\u00a0\n").replace("name: status", "name:\u00a0status"),
  "an example with what Markdown has around it": `\`\`\`yaml\n${good}\`\`\`\n`,
  "a mark of byte order in the middle": `${good}---\n\ufeff${good}`,
  "a field twice": good.replace("name: status", "name: status\n      name: other"),
  "a field twice, the other one in JSON": '{"kind": "Notification", "kind": "Notification"}',
  "an alias of nothing": good.replace("{}", "*nothing"),
  "a text that begins with *": good.replace("name: status", "name: *"),
  "a merge of a text": good.replace("name: status", "name: status\n      <<: text"),
  "a small file that would grow without end": `a0: &a0 [x]\n${levels.join("\n")}\n`,
  "an object that holds itself": good.replace("spec:", "spec: &spec\n  timing: *spec"),
  "5,000 brackets": `${good}x: ${"[".repeat(5_000)}`,
  "JSON that ends too early": '{"apiVersion": "signalman.dev/v1alpha1", "kind": "Notification"',
  "a list as a key": `${good}? [a, b]\n: 1\n`,
  "no key": `${good}: 1\n`,
  "a broken document between others": `${good}---\nx: [\n---\n${bad}`,
  "ends of lines of Windows": bad.replaceAll("\n", "\r\n"),
  "a List": `apiVersion: v1\nkind: List\nitems:\n- ${bad.trimEnd().replaceAll("\n", "\n  ")}\n`,
  "a Notification of no group": good.replace("signalman.dev/v1alpha1", "v1"),
};

/** How deep is too deep depends on what is on the stack. */
const placeOf = ({ line, column, message }: CheckFinding) => `${line}:${message.includes("too deep") ? "…" : column}`;

test("each error has a position, the value found and a remedy", () => {
  const told = Object.entries(badFiles).map(([title, text]) => {
    const { findings } = checkSource({ file: "-", text, isNamed: true });
    return `# ${title}\n${findings.map((it) => `${placeOf(it)}: ${it.message} [${it.code}]`).join("\n")}`;
  });
  expect(told.join("\n\n")).toMatchInlineSnapshot(`
    "# nothing in it
    1:1: Found nothing; expected Kubernetes objects. Check that this is the right file. [NotAnObject]

    # only comments
    1:1: Found nothing; expected Kubernetes objects. Check that this is the right file. [NotAnObject]

    # only ends of documents
    1:1: Found nothing; expected Kubernetes objects. Check that this is the right file. [NotAnObject]

    # a text
    1:1: Found "hello"; expected Kubernetes objects. Check that this is the right file. [NotAnObject]

    # a list
    1:1: Found a list; expected Kubernetes objects. Check that this is the right file. [NotAnObject]

    # UTF-16
    1:1: This is not UTF-8 text. Save the file as UTF-8. [InvalidYaml]

    # UTF-16 without its mark
    1:2: This is not UTF-8 text. Save the file as UTF-8. [InvalidYaml]

    # Latin-1
    6:15: This is not UTF-8 text. Save the file as UTF-8. [InvalidYaml]

    # a NUL
    6:16: This is not UTF-8 text. Save the file as UTF-8. [InvalidYaml]

    # a colour in a comment
    9:3: This is the control character U+001B, which YAML does not allow. Remove it. [InvalidYaml]

    # a tab that indents
    6:1: Invalid YAML: tabs are not allowed for indentation. Use spaces. [InvalidYaml]

    # a no-break space that indents
    7:6: This is a non-breaking space, possibly copied from a web page. Use a regular space. [InvalidYaml]

    # a name with a no-break space
    6:14: spec.destinations[0].name: "name" is required. Set it to a string. [MissingField]
    6:7: spec.destinations[0]["name\\u{a0}"]: Unknown field "name\\u{a0}". Did you mean "name"? [UnknownField]

    # a no-break space after a colon
    4:6: This is a non-breaking space, possibly copied from a web page. Use a regular space. [InvalidYaml]

    # an example with what Markdown has around it
    1:1: This line is a Markdown code fence. Remove it and the closing fence. [InvalidYaml]

    # a mark of byte order in the middle
    10:14: apiVersion: "apiVersion" is required. Set it to "signalman.dev/v1alpha1". [MissingField]
    10:1: ["\\u{feff}apiVersion"]: Unknown field "\\u{feff}apiVersion". Did you mean "apiVersion"? [UnknownField]
    12:19: metadata.name: Notification fleet-default/deployments is defined twice in this file, and only the last definition would be applied. Remove the duplicate. [DuplicateName]

    # a field twice
    7:7: "name" appears twice in one object. Remove the duplicate. [InvalidYaml]

    # a field twice, the other one in JSON
    1:26: "kind" appears twice in one object. Remove the duplicate. [InvalidYaml]

    # an alias of nothing
    8:23: There is no anchor "&nothing" before this alias. A string that starts with * must be quoted. [InvalidYaml]

    # a text that begins with *
    6:13: Invalid YAML: Alias cannot be an empty string. [InvalidYaml]

    # a merge of a text
    7:7: << requires an object or an alias (*name) of an object. List the fields explicitly. [InvalidYaml]

    # a small file that would grow without end
    2:10: The aliases (*name) in this document make it too large. Replace them with their values. [InvalidYaml]

    # an object that holds itself
    5:3: spec.timing.timing: Unknown field "timing". It belongs at the same level as "timing". [UnknownField]
    6:3: spec.timing.destinations: Unknown field "destinations". It belongs at the same level as "timing". [UnknownField]

    # 5,000 brackets
    9:…: The nesting is too deep to parse. A Notification needs far fewer levels. [InvalidYaml]

    # JSON that ends too early
    1:64: Invalid YAML: Flow map must end with a }. [InvalidYaml]

    # a list as a key
    1:1: ["[ a, b ]"]: Unknown field "[ a, b ]". Allowed: apiVersion, kind, metadata, spec, status. [UnknownField]

    # no key
    9:1: [""]: Unknown field "". Allowed: apiVersion, kind, metadata, spec, status. [UnknownField]

    # a broken document between others
    11:1: Invalid YAML: Flow sequence in block collection must be sufficiently indented and end with a ]. [InvalidYaml]
    19:9: spec.destinations[0].github.comitStatus: Unknown field "comitStatus". Did you mean "commitStatus"? [UnknownField]
    18:7: spec.destinations[0].github: github has none of commitStatus, checkRun, pullRequestComment, deployment and repositoryDispatch. Add one of them. [DestinationType]
    14:19: metadata.name: Notification fleet-default/deployments is defined twice in this file, and only the last definition would be applied. Remove the duplicate. [DuplicateName]

    # ends of lines of Windows
    8:9: spec.destinations[0].github.comitStatus: Unknown field "comitStatus". Did you mean "commitStatus"? [UnknownField]
    7:7: spec.destinations[0].github: github has none of commitStatus, checkRun, pullRequestComment, deployment and repositoryDispatch. Add one of them. [DestinationType]

    # a List
    11:11: spec.destinations[0].github.comitStatus: Unknown field "comitStatus". Did you mean "commitStatus"? [UnknownField]
    10:9: spec.destinations[0].github: github has none of commitStatus, checkRun, pullRequestComment, deployment and repositoryDispatch. Add one of them. [DestinationType]

    # a Notification of no group
    1:13: apiVersion: Found "v1"; expected "signalman.dev/v1alpha1". [UnknownValue]"
  `);
});

test.each([
  ["the mark of byte order at its beginning", `\ufeff${good}`],
  ["ends of lines of Windows", good.replaceAll("\n", "\r\n")],
  ["anchors, aliases and merges", good.replace("{}", "&a {}").replace("name: status", "<<: { name: status }")],
  ["JSON with tabs", JSON.stringify({ apiVersion: "v1", kind: "ConfigMap" }, null, "\t")],
])("%s: nothing is wrong with it", (_, text) => {
  expect(checkSource({ file: "-", text, isNamed: true }).findings).toEqual([]);
});

test("a file whose lines end with a bare CR gets one error", () => {
  const { findings } = checkSource({ file: "-", text: good.replaceAll("\n", "\r"), isNamed: true });
  expect(findings).toMatchObject([
    { line: 1, message: "This line ends with a bare CR. Save the file with LF or CRLF line endings." },
  ]);
});

test("30,000 fields, entries or names give a bounded number of errors", () => {
  const many = (entry: (index: number) => string) => Array.from({ length: 30_000 }, (_, index) => entry(index)).join(", ");
  const texts = [
    good.replace("spec:", `spec:\n  timing: { ${many((it) => `f${it}: x`)} }`),
    good.replace("commitStatus: {}", `commitStatus: { targetUrl: x }\n      events: [${many(() => "X")}]`),
    good.replace(/destinations:[^]*$/, `destinations: [${many((it) => `{ name: d${it} }`)}]\n`),
    good.replace("spec:", `spec:\n  gitRepos: { names: [${many((it) => `n${it}`)}] }`),
  ];
  for (const text of texts) {
    const { findings } = checkSource({ file: "-", text });
    expect(findings.length).toBeGreaterThan(0);
    expect(findings.length).toBeLessThanOrEqual(limits.problemsMax);
  }
});

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "signalman-files-"));
});
afterEach(async () => {
  await rm(folder, { recursive: true });
});

/** Reads the folder or the named files. Returns each text's length, or the reason why it was not read. */
async function read(...names: readonly string[]): Promise<readonly string[]> {
  const operands = names.length === 0 ? [folder] : names.map((it) => (it.startsWith("/") || it === "-" ? it : join(folder, it)));
  const sources = await readSources(operands, { stdin: Readable.from([good]), signal: new AbortController().signal });
  return sources.map((it) => `${it.file.replace(folder, ".")}: ${"text" in it ? it.text.length : it.reason}`);
}

test("links to files are read, links to folders are skipped, and broken links are reported", async () => {
  await mkdir(join(folder, "real"));
  await writeFile(join(folder, "real", "a.yaml"), good);
  await symlink(join(folder, "real", "a.yaml"), join(folder, "link.yaml"));
  await symlink(folder, join(folder, "real", "loop"));
  await symlink(folder, join(folder, "real", "loop.yaml"));
  await symlink("itself.yaml", join(folder, "itself.yaml"));
  await symlink("nowhere", join(folder, "nowhere.yaml"));
  expect(await read()).toEqual([
    "./itself.yaml: it is a symbolic link loop (ELOOP)",
    `./link.yaml: ${good.length}`,
    "./nowhere.yaml: it does not exist (ENOENT)",
    `./real/a.yaml: ${good.length}`,
  ]);
});

test("a folder without YAML or JSON files is reported", async () => {
  await writeFile(join(folder, "README.md"), "");
  expect(await read()).toEqual([".: the folder contains no .yaml, .yml or .json files"]);
});

test("an endless file is read only up to the limit", async () => {
  expect(await read("/dev/zero")).toEqual(["/dev/zero: it is larger than 8 MiB. Split it"]);
});

test("isNamed is set for named files and the standard input, not for files in folders", async () => {
  await writeFile(join(folder, "a.yaml"), good);
  const sources = await readSources([folder, join(folder, "a.yaml"), "-"], {
    stdin: Readable.from([good]),
    signal: new AbortController().signal,
  });
  expect(sources.map((it) => "isNamed" in it)).toEqual([false, true, true]);
});
