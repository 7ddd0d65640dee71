import fc from "fast-check";
import { expect, test } from "vitest";
import { paste } from "../../../test/support/samples/paste.ts";
import { type ShellArgument, pipeCommands, buildShellCommand } from "./shell-command.ts";

test.each<[readonly ShellArgument[], string]>([
  [["kubectl", "logs", "a b", { "--tail": "20" }], "kubectl logs 'a b' --tail 20"],
  [["kubectl", { "--wait": true, "--context": undefined, "--filename": "-" }], "kubectl --wait --filename -"],
  [["echo", "", "=a", "~", "*"], "echo '' '=a' '~' '*'"],
  [["echo", String.raw`it's a\b`], String.raw`echo 'it'\''s a'\\'b'`],
  [["helm", { "--set": { prefix: "a b=", variable: "IMAGE", suffix: ";" } }], `helm --set 'a b='"\${IMAGE:?}"';'`],
])("%j is %s", (args, command) => {
  expect(buildShellCommand(args)).toBe(command);
});

test.each<ShellArgument>([
  "--kubeconfig=/tmp/theirs",
  "-A",
  "a\nmarker",
  "a\u001B[201~marker",
  "a\u202Eb",
  "a\u0003",
  { "--namespace": "--all" },
  { variable: "A}$(marker)" },
  { variable: "HOME", prefix: "--as=" },
])("the shell rejects a command with %j", (argument) => {
  const command = buildShellCommand(["kubectl", argument]);
  expect(command).toMatch(/^[ -~]+$/);
  expect(paste(command, { env: { HOME: "/" } })).toMatchObject({ calls: [], stderr: expect.stringContaining("INVALID_VALUE") });
});

test.each(["/bin/sh", "/bin/bash"])("%s passes any other text on as one argument", (shell) => {
  const parts = fc.constantFrom(..."'\"\\`$(){}[]<>|&;!#*?~=, é".split(""), "marker", "$(marker)", "$PATH");
  const texts = fc.string({ unit: parts }).filter((it) => !/^ | $| {2}/.test(it));
  fc.assert(
    fc.property(fc.array(texts, { minLength: 10 }), (args) => {
      expect(paste(buildShellCommand(["kubectl", ...args]), { shell }).calls).toEqual([["kubectl", ...args]]);
    }),
    { numRuns: 30 },
  );
});

test("a long manifest arrives whole through a pipe", () => {
  const manifest = JSON.stringify({ names: Array.from({ length: 50 }, () => "a".repeat(253)) });
  const command = pipeCommands(buildShellCommand(["echo", manifest]), buildShellCommand(["kubectl", { "--filename": "-" }]));
  expect(paste(command).input).toBe(`${manifest}\n`);
});
