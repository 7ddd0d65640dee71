import { resolve } from "node:path";
import { type Recording, readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayedRequest, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { RecordedTruth } from "./recorded-truth.ts";

export const recordingsFolder = resolve(import.meta.dirname, "../../recordings");

/** No deadline of the presets is this long. */
export const runOnMs = 7_200_000;

export interface ReplayedStatus {
  readonly ms: number;
  readonly event: string;
  readonly sha: string;
  readonly state: string;
  readonly description: string;
}

export interface Replayed {
  readonly requests: readonly ReplayedRequest[];
  readonly statuses: readonly ReplayedStatus[];
  readonly truth: RecordedTruth;
}

const notification = (namespace: string, timing: object) => ({
  apiVersion: "signalman.dev/v1alpha1",
  kind: "Notification",
  metadata: { name: "deployments", namespace, uid: "n-1" },
  spec: {
    timing,
    destinations: [
      { name: "status", github: { commitStatus: { scope: "gitRepo" } } },
      { name: "hook", webhook: { url: "https://hooks.example.com/x" } },
    ],
  },
});

/** Replays a recording to a commit status and a webhook. `as` changes the recording first; `timing` is the Notification's. */
export async function replayed(
  file: string,
  {
    as = (it) => it,
    timing = {},
    gitHubConfirms = false,
  }: { as?: (recording: Recording) => Recording; timing?: object; gitHubConfirms?: boolean } = {},
): Promise<Replayed> {
  const path = resolve(recordingsFolder, file);
  const recording = as(await readRecording(path));
  const requests: ReplayedRequest[] = [];
  const notifications = [notification(recording.meta.namespace, timing)];
  await replayRecording({ recording, commits: recording.meta.git, notifications, gitHubConfirms }, (it) => requests.push(it));
  const statuses = requests
    .filter((it) => it.destination === "status")
    .map(({ ms, event, request }): ReplayedStatus => {
      const { state = "", description = "" } = request.body as { state?: string; description?: string };
      return { ms, event, sha: request.url.split("/").at(-1) ?? "", state, description };
    });
  return { requests, statuses, truth: new RecordedTruth(path) };
}

/** Every status or webhook that reports a commit as deployed. */
export function successes({ requests, statuses }: Replayed): readonly { readonly ms: number; readonly commit: string }[] {
  const shown = statuses.filter((it) => it.state === "success").map(({ ms, sha }) => ({ ms, commit: sha }));
  const sent = requests.filter((it) => it.destination === "hook" && it.event === "GitRepoReady");
  return [...shown, ...sent.map(({ ms, commit }) => ({ ms, commit }))];
}
