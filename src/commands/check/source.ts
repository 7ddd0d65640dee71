import { createReadStream } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { addAbortSignal, type Readable } from "node:stream";

/** A file of Notifications: 8 MiB of YAML take some 10 s to parse. An endless source (a device, a pipe) is read no further. */
const sourceBytesMax = 8_388_608;

/** One input to check. `file` is the name shown to the user; `-` is the standard input. */
export interface SourceFile {
  readonly file: string;
  readonly text: string;
  /** True if the user named the file itself and not its folder. Such a file must contain an object. */
  readonly isNamed?: boolean;
}

/** A file that could not be read: its name and why. */
export interface UnreadableFile {
  readonly file: string;
  readonly reason: string;
}

const extensions = /\.(ya?ml|json)$/i;

/**
 * Reads files, `-`, and all YAML and JSON files below folders, each up to `sourceBytesMax`. A folder is read in name
 * order, without hidden entries, node_modules and links to folders.
 */
export async function readSources(
  operands: readonly string[],
  { stdin, signal }: { stdin: Readable; signal: AbortSignal },
): Promise<readonly (SourceFile | UnreadableFile)[]> {
  const sources: (SourceFile | UnreadableFile)[] = [];
  for (const operand of operands) {
    if (operand === "-") {
      sources.push({ ...(await readSource({ file: "-", stream: addAbortSignal(signal, stdin) })), isNamed: true });
    } else if (await isFolder(operand)) sources.push(...(await readFolder(operand, signal)));
    else sources.push({ ...(await readFile(operand, signal)), isNamed: true });
  }
  return sources;
}

async function readFolder(folder: string, signal: AbortSignal): Promise<readonly (SourceFile | UnreadableFile)[]> {
  const sources: (SourceFile | UnreadableFile)[] = [];
  for (const file of await listFiles(folder)) sources.push(typeof file === "string" ? await readFile(file, signal) : file);
  const emptyFolder = { file: folder, reason: "the folder contains no .yaml, .yml or .json files" };
  return sources.length > 0 ? sources : [emptyFolder];
}

async function isFolder(path: string): Promise<boolean> {
  return await stat(path).then(
    (it) => it.isDirectory(),
    () => false,
  );
}

/** The YAML and JSON files below a folder, and the folders that cannot be read. */
async function listFiles(folder: string): Promise<readonly (string | UnreadableFile)[]> {
  let entries;
  try {
    entries = await readdir(folder, { withFileTypes: true });
  } catch (error) {
    return [{ file: folder, reason: describeReadError(error) }];
  }
  const files: (string | UnreadableFile)[] = [];
  for (const entry of entries.sort((one, other) => (one.name < other.name ? -1 : 1))) {
    if (entry.name.startsWith(".") || entry.name === "node_modules") continue;
    const path = join(folder, entry.name);
    if (entry.isDirectory()) files.push(...(await listFiles(path)));
    else if (extensions.test(entry.name) && (entry.isFile() || (entry.isSymbolicLink() && !(await isFolder(path)))))
      files.push(path);
  }
  return files;
}

async function readFile(file: string, signal: AbortSignal): Promise<SourceFile | UnreadableFile> {
  return await readSource({ file, stream: createReadStream(file, { signal }) });
}

async function readSource({ file, stream }: { file: string; stream: Readable }): Promise<SourceFile | UnreadableFile> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const chunk of stream) {
      chunks.push(Buffer.from(chunk as Uint8Array | string));
      bytes += chunks.at(-1)?.length ?? 0;
      if (bytes > sourceBytesMax) return { file, reason: `it is larger than ${sourceBytesMax / 2 ** 20} MiB. Split it` };
    }
  } catch (error) {
    return { file, reason: describeReadError(error) };
  }
  return { file, text: Buffer.concat(chunks).toString("utf8") };
}

const reasons: Readonly<Record<string, string>> = {
  EACCES: "permission denied",
  EISDIR: "it is a folder",
  ELOOP: "it is a symbolic link loop",
  ENOENT: "it does not exist",
};

function describeReadError(error: unknown): string {
  const code = (error as NodeJS.ErrnoException).code ?? String(error);
  return Object.hasOwn(reasons, code) ? `${reasons[code]} (${code})` : code;
}
