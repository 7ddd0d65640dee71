import type { FileDiff } from "../../ports/git-host.ts";
import { extractHunks, isWithinDiffLimits } from "./file-diffs.ts";

/** True if the text begins as the output of `git diff` or `git show` does. */
export function isGitDiff(text: string): boolean {
  return /^(?:$|diff --git |commit [0-9a-f]{40})/.test(text);
}

/** Reads the output of `git diff` or `git show`; null if it is beyond our limits. */
export function parseGitDiff(text: string): readonly FileDiff[] | null {
  const files = new Map<string, FileDiff>();
  // No line of a file or of a commit's message can look like this, because git indents them all.
  for (const section of `\n${text}`.split("\ndiff --git ").slice(1)) {
    const file = parseFileSection(section);
    // A file that becomes a symbolic link has two sections: one removes it, and one adds it.
    const { patch: before = "" } = files.get(file.path) ?? {};
    const patch = before === null || file.patch === null ? null : [before, file.patch].filter(Boolean).join("\n");
    files.set(file.path, { ...file, patch });
  }
  const all = [...files.values()];
  return isWithinDiffLimits(all) ? all : null;
}

function parseFileSection(section: string): FileDiff {
  const [names = "", ...headers] = (section.split("\n@@", 1)[0] ?? "").split("\n");
  const header = (name: string) => headers.find((it) => it.startsWith(name))?.slice(name.length);
  const movedFrom = header("rename from ");
  const copiedTo = header("copy to ");
  const to = header("rename to ") ?? copiedTo;
  // The names may contain spaces. Unless the file was moved they have equal length, "a/PATH b/PATH", so split in the middle.
  const path = to === undefined ? unquotePath(names.slice((names.length + 1) / 2)).slice("b/".length) : unquotePath(to);
  const isBinary = (header("Binary files ") ?? header("GIT binary patch")) !== undefined;
  return {
    path,
    oldPath: movedFrom === undefined ? path : unquotePath(movedFrom),
    // The hunks of a copy are relative to another file, so they omit most of the added lines.
    patch: isBinary || copiedTo !== undefined ? null : extractHunks(section),
  };
}

const escapes: Readonly<Record<string, string>> = { a: "\x07", b: "\b", t: "\t", n: "\n", v: "\v", f: "\f", r: "\r" };

/** Git quotes an unusual path as C does, with an octal number for each byte of a character beyond ASCII. */
function unquotePath(name: string): string {
  if (!name.startsWith('"')) return name;
  const bytes = Buffer.from(name.slice(1, -1))
    .toString("latin1")
    .replaceAll(/\\([0-7]{3}|.)/g, (_, code: string) =>
      code.length === 3 ? String.fromCodePoint(Number.parseInt(code, 8)) : (escapes[code] ?? code),
    );
  return Buffer.from(bytes, "latin1").toString();
}
