import { globSync } from "node:fs";
import { resolve } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { isDeepStrictEqual } from "node:util";
import { gunzipSync } from "node:zlib";
import { afterEach, expect, test, vi } from "vitest";
import { ObjectStripper } from "../../../src/commands/record/strip-object.ts";
import { replayCommand } from "../../../src/commands/replay.ts";
import { assumeSecretValues } from "../../../src/commands/replay/assumed-secrets.ts";
import { MemoryDeliveryStore } from "../../../src/commands/replay/memory-delivery-store.ts";
import { recordedCommitSchema } from "../../../src/commands/replay/recorded-commits.ts";
import { type Recording, readRecording } from "../../../src/commands/replay/recording.ts";
import { replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { eventTypes } from "../../../src/core/event-schema/event-types.ts";
import { Inventory } from "../../../src/core/fleet/inventory.ts";
import { readSecretAccess } from "../../../src/kubernetes/versions/secret-access.ts";
import { projectObject } from "../../../src/core/fleet/project.ts";
import { isPermanentError } from "../../../src/core/verdict/failures/is-permanent.ts";
import { sanitizeError } from "../../../src/core/fleet/errors/read-error.ts";
import { dumpingErrors, quotingErrors } from "../../support/samples/fleet-errors.ts";
import { recordingsFolder } from "./replayed.ts";

const marker = "zq7Marker";
const fileOf = (name: string) => resolve(recordingsFolder, name);

afterEach(() => void vi.restoreAllMocks());

/** Every request to every kind of destination, every version of every Delivery, and the unpacked histories. */
async function outputsOf(recording: Recording): Promise<string> {
  const destinations = [
    { name: "hook", order: "every", events: eventTypes, webhook: { url: "https://hooks.example.com/x" } },
    { name: "status", github: { commitStatus: {} } },
    { name: "run", github: { checkRun: {} } },
    { name: "pr", github: { pullRequestComment: {} } },
    { name: "history", history: {} },
  ];
  const spec = { timing: { errorGrace: "10s" }, helmOps: {}, destinations };
  const metadata = { name: "all", namespace: recording.meta.namespace, uid: "n-1" };
  const notifications = [{ apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec }];
  const commits = recording.meta.git.map((it, index) => ({ ...it, pullRequest: it.pullRequest ?? pullRequestOf(index + 1) }));
  const saves = vi.spyOn(MemoryDeliveryStore.prototype, "save").mockClear();
  const requests: unknown[] = [];
  await replayRecording({ recording, commits, notifications }, (it) => requests.push(it));
  return JSON.stringify([requests, saves.mock.calls.map(([document]) => document)], (name, value: unknown) =>
    name === "rollouts" && typeof value === "string" ? gunzipSync(Buffer.from(value, "base64")).toString() : value,
  );
}

function pullRequestOf(number: number) {
  return recordedCommitSchema.parse({ sha: "a", parents: [], pullRequest: number }).pullRequest;
}

/** The fields that hold names, ids, states, times and selectors. All others count as text. */
const identifying =
  /^(?:apiVersion|kind|name|namespace|type|status|reason|state|bundleState|gitJobStatus|release|version|repo|chart|branch|revision|paths|labels|targets|rolloutStrategy|dependsOn|selector|helmChartOptions|pollingInterval|targetCustomizationMode|ready(?:Clusters|BundleDeployments)|last\w+|\w+(?:Time|ID|Sum)|\w*[cC]ommit)$/;

/** A poll and a Job never see a Secret's values, so their errors can hold one only as a dump or a credential. */
const beforeClusters = /^(?:Accepted|Stalled|GitPolling|Polled|Failed|FailureTarget|Complete|SuccessCriteriaMet|Reconciling)$/;
const dumpAndToken = `{"a":"${marker}"} https://bot:${marker}@example.com/c.tgz?sig=${marker}`;

function planted(value: unknown, field = ""): unknown {
  if (identifying.test(field)) return value;
  if (field === "patch") return JSON.stringify({ data: { value: marker } });
  if (typeof value === "string") return `${value}: ${marker}`;
  if (Array.isArray(value)) return value.map((it) => planted(it));
  if (typeof value !== "object" || value === null) return value;
  const { type, message } = value as { type?: string; message?: string };
  if (message !== undefined && beforeClusters.test(type ?? "")) return { ...value, message: `${message} ${dumpAndToken}` };
  return { aNewField: marker, ...Object.fromEntries(Object.entries(value).map(([name, it]) => [name, planted(it, name)])) };
}

function withMarkers(object: unknown): unknown {
  const { kind, metadata, spec, status } = object as {
    kind: string;
    metadata: { annotations?: object };
    spec?: object;
    status?: object;
  };
  const { options, helm, correctDrift: _, ...others } = (planted(spec) ?? {}) as Record<string, { helm?: object } | undefined>;
  const fed = (it: object | undefined) => ({ ...it, values: { marker }, valuesFrom: [{ secretKeyRef: { name: marker } }] });
  const annotations = { ...metadata.annotations, "objectset.rio.cattle.io/applied": marker };
  return {
    kind,
    metadata: { ...metadata, annotations },
    spec: { ...others, helm: fed(helm), options: { ...options, helm: fed(options?.helm) } },
    status: planted(status),
  };
}

const changed = (recording: Recording, change: (object: unknown) => unknown): Recording => ({
  ...recording,
  changes: recording.changes.map((it) => ({ ...it, object: change(it.object) })),
});

/** As `record` writes it. */
function recorded(recording: Recording): Recording {
  const stripper = new ObjectStripper();
  return changed(recording, (it) => JSON.parse(JSON.stringify(stripper.strip(it))));
}

test.each([
  ["0.16.1-04-job-fails-then-fix", "did not find expected"],
  ["0.16.1-05b-fix-while-an-agent-is-away", "no matches for kind"],
  ["0.16.1-12-drift", "differs in data.value"],
  ["stages/badtag", "Deployment badtag-"],
  ["0.16.1-20-depends-on", "s20-a"],
  ["0.16.1-22-restriction", "disallowed repo"],
  ["helmops/0.16.1-05-apply-fails-then-fix", "withheld"],
])("%s: a marker in every text reaches no output, no stored object and no recording", async (name, stays) => {
  const recording = changed(await readRecording(fileOf(`${name}.jsonl.gz`)), withMarkers);
  const outputs = await outputsOf(recording);
  expect(outputs).toContain(stays);
  expect(new RegExp(`.{0,200}${marker}`).exec(outputs.includes(marker) ? outputs : "")?.[0]).toBeUndefined();
  const again = assumeSecretValues(recorded(recording));
  expect(JSON.stringify(again.changes.find((it) => JSON.stringify(it).includes(marker)))).toBeUndefined();
  expect(await outputsOf(again)).toBe(outputs);
});

/** The record that the inventory has of each object, after each of its changes. */
function listRecords({ changes }: Recording): readonly object[] {
  const inventory = new Inventory();
  return changes.map(({ object }) => {
    const record = projectObject(object, { readContent: readSecretAccess });
    if (record !== null) inventory.apply({ kind: "put", record });
    // A recording names no Secret, and a replay reads none.
    return { ...(record && inventory.getRecord({ kind: "put", record })), secretNames: undefined };
  });
}

test("every recorded object gives the same record after it has gone through `record`", async () => {
  for (const file of globSync(`${recordingsFolder}/**/*.jsonl.gz`)) {
    const recording = await readRecording(file);
    const [before, after] = [listRecords(recording), listRecords(recorded(recording))];
    const index = before.findIndex((it, at) => !isDeepStrictEqual(it, after[at]));
    expect(after[index], file).toEqual(before[index]);
  }
});

test.each(Object.entries({ ...quotingErrors, ...dumpingErrors }))(
  "%s fails a commit just as soon if it is withheld",
  (_, error) => {
    expect(isPermanentError(sanitizeError(error.text(marker), true))).toBe(isPermanentError(error.text(marker)));
  },
);

test("a real Fleet's error quotes a Secret's value: `replay` gives field, cause and the command", async () => {
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const args = [
    fileOf("beside-gitea/secret.jsonl.gz"),
    `--commits=${fileOf("beside-gitea/secret.commits.jsonl")}`,
    "--github-confirms",
    ...["deployments", "audit"].map((it) => `--notification=${fileOf(`beside-gitea/notification-${it}.yaml`)}`),
  ];
  const printed = text(stdout);
  expect(await replayCommand({ args, env: {}, stdin: Readable.from([]), stdout, stderr })).toBe(0);
  stdout.end();
  expect(await printed).not.toMatch(/hunter2|MARKER/);
  const comment = (await printed).split("\n").findLast((it) => it.includes("/comments"));
  expect(comment).toContain(
    String.raw`ConfigMap \"conf\": metadata.labels: \"[withheld]\": a valid label must be an empty string`,
  );
  expect(comment).toContain("kubectl get bundledeployments -A --field-selector metadata.name=vals-app -o yaml");
});

test("a password that a real chart has read with lookup reaches no output, no stored object and no new recording", async () => {
  const recording = await readRecording(fileOf("beside-gitea/copied.jsonl.gz"));
  expect(JSON.stringify(recording)).toContain("hunter2");
  const outputs = await outputsOf(recording);
  expect(outputs).toMatch(/metadata\.labels: \W+withheld\W+ a valid label must be/);
  expect(outputs + JSON.stringify(recorded(recording))).not.toMatch(/hunter2|Made Up/);
});

test("a Cluster's templateValues are withheld: when watched, when recorded, and if a recording cannot show them", async () => {
  const recording = await readRecording(fileOf("beside-gitea/tv.jsonl.gz"));
  const live = changed(recording, (it) =>
    (it as { kind: string }).kind === "Cluster"
      ? { ...(it as object), spec: { templateValues: { note: "MARKERF secret!" } } }
      : it,
  );
  const stripped = recorded(live);
  expect(JSON.stringify(stripped)).not.toContain("MARKERF");
  for (const variant of [live, stripped, assumeSecretValues(recording)]) {
    const outputs = await outputsOf(variant);
    expect([outputs.includes("a valid label must be"), outputs.includes("MARKERF")]).toEqual([true, false]);
  }
});

test("a Secret's value that is rejected as a namespace is withheld", async () => {
  const outputs = await outputsOf(await readRecording(fileOf("beside-gitea/fed.jsonl.gz")));
  expect([/namespaces \W+withheld\W+ not found/.test(outputs), outputs.includes("markerb")]).toEqual([true, false]);
});
