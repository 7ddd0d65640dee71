import { once } from "node:events";
import { open } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import { stripCredentials } from "../core/fleet/strip-credentials.ts";
import { systemClock } from "../clock/system-clock.ts";
import type { KubernetesClient } from "../kubernetes/client.ts";
import { probeList } from "../kubernetes/list-each.ts";
import { findMissingKinds } from "../kubernetes/missing-kinds.ts";
import { Reflector } from "../kubernetes/reflector.ts";
import { toResourcePath } from "../kubernetes/resource-path.ts";
import { listFleetKinds, startReflectors } from "../kubernetes/watch-fleet.ts";
import { describeClusterError } from "./cluster-problem.ts";
import { ObjectStripper } from "./record/strip-object.ts";
import { type CommandContext, defineCommand } from "./command.ts";
import { getListScope } from "../kubernetes/list-scope.ts";

/**
 * `record FILE`: writes the changes of the cluster's Fleet objects to a gzipped file until SIGINT or SIGTERM, for a bug report or
 * `replay`. Values, bundle contents and any text that errors may quote from a Secret are omitted. Exit codes: 0 success; 1 the
 * cluster cannot be read or the file cannot be written; 2 wrong usage.
 */
export const recordCommand = defineCommand("record", recordCluster, describeClusterError);

async function recordCluster(call: CommandContext): Promise<number> {
  const { operands, connections, signal, printNote, usageError } = call;
  const [file, ...others] = operands;
  if (file === undefined || others.length > 0) return usageError("specify one output FILE, such as fleet.jsonl.gz.");
  const client = await connections.kubernetes();
  // Fail early on a forbidden kind. Its watch would never sync, and every change would be recorded as initial state.
  const kinds = listFleetKinds(await findMissingKinds(client, signal));
  const { shownNamespace } = call.settings;
  const tried = kinds.map(({ kind, resource }) => ({
    ...resource,
    namespace: getListScope(kind, { namespace: shownNamespace }).namespace ?? "",
  }));
  await Promise.all(tried.map((it) => probeList(client, it, signal)));
  const lines = await writeRecording({ client, kinds, file }, call);
  printNote(`recorded ${lines} changes in ${file}`);
  return 0;
}

interface RecordOptions {
  readonly client: KubernetesClient;
  readonly kinds: ReturnType<typeof listFleetKinds>;
  readonly file: string;
}

/** Returns the number of recorded changes. Throws as soon as a write fails. */
async function writeRecording(
  { client, kinds, file }: RecordOptions,
  { signal, printNote, settings }: CommandContext,
): Promise<number> {
  const throwWriteError = (error: Error) => {
    const message = `${file} cannot be written: ${error.message}. Choose a file in an existing, writable folder with free space.`;
    throw new Error(message, { cause: error });
  };
  const output = await open(file, "w").catch(throwWriteError);
  const gzip = createGzip();
  const written = pipeline(gzip, output.createWriteStream()).catch(throwWriteError);
  const startedMs = systemClock.now();
  const write = (line: unknown) => gzip.write(`${stripCredentials(JSON.stringify(line))}\n`);
  const namespace = settings.shownNamespace || (client.namespace === "default" ? "fleet-default" : client.namespace);
  write({ meta: { fleet: "", scenario: "recorded", namespace, started: new Date(startedMs).toISOString(), git: [] } });
  let lines = 0;
  // All initial objects get time 0, however long the listing takes, so that replay has them all before it decides.
  let isSynced = false;
  const writeChange = (change: { type: string; kind: string; object: unknown }) => {
    write({ ms: isSynced ? systemClock.now() - startedMs : 0, ...change });
    lines += 1;
  };
  const stripper = new ObjectStripper();
  const reflectors = startReflectors(kinds, ({ kind, resource, after }) => {
    const seenUids = new Set<string>();
    const { labelSelector, ...address } = getListScope(kind, { namespace: settings.shownNamespace });
    return new Reflector<unknown>({
      client,
      clock: systemClock,
      random: Math.random,
      path: toResourcePath(resource, address),
      ...(labelSelector !== undefined && { labelSelector }),
      after,
      project: (object) => stripper.strip({ ...(object as object), kind }),
      onChange(change) {
        const isKnown = seenUids.has(change.uid);
        if (change.kind === "put") {
          seenUids.add(change.uid);
          writeChange({ type: isKnown ? "MODIFIED" : "ADDED", kind, object: change.record });
        } else {
          seenUids.delete(change.uid);
          stripper.delete(change.uid);
          writeChange({ type: "DELETED", kind, object: { kind, metadata: { uid: change.uid } } });
        }
      },
      onProblem: ({ path, message }) => printNote(`${path}: ${message}`),
      onRecovered: () => {},
    });
  });
  const waitForSync = async () => {
    await Promise.all(reflectors.map((it) => it.reflector.synced));
    isSynced = true;
  };
  void waitForSync();
  printNote(`writing to ${file}; press Ctrl-C to stop`);
  try {
    if (!signal.aborted) await Promise.race([once(signal, "abort"), written]);
  } finally {
    await Promise.all(reflectors.map((it) => it.reflector.stop()));
  }
  gzip.end();
  await written;
  return lines;
}
