import { type RawObject, toArray, toName, toObject } from "../../core/fleet/raw-value.ts";
import { truncate } from "../../core/text/truncate.ts";
import type { Install, InstalledShard } from "../../kubernetes/install/read-install.ts";
import { redactSecrets } from "../../secrets/redact-secrets.ts";
import type { RemedyBuilder, DoctorRemedy } from "./remedies.ts";

/** A problem of one of Signalman's Pods that will not resolve by itself. */
export interface OwnPodProblem {
  readonly kind: "image" | "exit" | "rejected" | "other";
  /** "" if the Pod was rejected. */
  readonly pod: string;
  /** A whole sentence. */
  readonly text: string;
}

const imageReasons: ReadonlySet<string> = new Set(["ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName"]);
const messageLengthMax = 300;

/** null if Kubernetes creates the Pods of this Deployment. */
export function findPodRejection({ podRejection }: InstalledShard): OwnPodProblem | null {
  return podRejection === ""
    ? null
    : { kind: "rejected", pod: "", text: `Kubernetes rejects its Pod: ${toSentence(podRejection)}` };
}

/** null for a Pod that is ready, is starting or is being deleted. */
export function findOwnPodProblem({ metadata, status }: RawObject): OwnPodProblem | null {
  const { name, deletionTimestamp } = toObject(metadata);
  if (deletionTimestamp !== undefined) return null;
  const pod = toName(name);
  const { conditions, containerStatuses } = toObject(status);
  const unscheduled = toArray(conditions)
    .map(toObject)
    .find((it) => it["reason"] === "Unschedulable");
  if (unscheduled !== undefined)
    return { kind: "other", pod, text: `the Pod cannot be scheduled: ${toSentence(unscheduled["message"])}` };
  const { image, state, lastState, ready } =
    toArray(containerStatuses)
      .map(toObject)
      .find((it) => it["name"] === "signalman") ?? {};
  const waiting = toObject(toObject(state)["waiting"]);
  const reason = toName(waiting["reason"]);
  if (imageReasons.has(reason)) return { kind: "image", pod, text: `the image ${toName(image)} cannot be pulled.` };
  if (reason === "CreateContainerConfigError") return { kind: "other", pod, text: toSentence(waiting["message"]) };
  const terminated = toObject(toObject(state)["terminated"] ?? toObject(lastState)["terminated"]);
  // Signalman exits with 0 to load new keys.
  if (ready === true || !terminated["exitCode"]) return null;
  if (terminated["reason"] === "OOMKilled")
    return { kind: "other", pod, text: "the container ran out of memory. Increase resources.limits.memory." };
  return { kind: "exit", pod, text: `the container exited: ${toSentence(terminated["message"] ?? terminated["reason"])}` };
}

/** The last line of a message from Kubernetes, as a sentence. For an exit, that is the last line of Signalman's own log. */
function toSentence(message: unknown): string {
  const last = typeof message === "string" ? (message.trim().split("\n").at(-1) ?? "") : "";
  return `${truncate(redactSecrets(last), messageLengthMax).replace(/\.$/, "")}.`;
}

export function buildPodRemedy(
  { kind, pod }: OwnPodProblem,
  { install, shard, remedies }: { install: Install; shard: InstalledShard; remedies: RemedyBuilder },
): DoctorRemedy {
  const namespace = { "--namespace": install.namespace };
  if (kind === "rejected")
    return {
      message: "If a policy rejects it, set the Helm value that the policy requires, such as podLabels or securityContext.",
      commands: [],
    };
  if (kind !== "image") {
    const args =
      kind === "exit" ? ["logs", pod, namespace, { "--previous": true } as const] : ["describe", "pod", pod, namespace];
    return { message: "For details, run:", commands: [remedies.kubectl(...args)] };
  }
  if (install.release === "") {
    const image = { prefix: "signalman=", variable: "IMAGE" };
    const command = remedies.kubectl("set", "image", `deployment/${shard.deployment}`, namespace, image);
    return { message: "Push the image, or set IMAGE to the correct image and run:", commands: [command] };
  }
  return remedies.upgrade(install, {
    message: "Push the image, or correct image.repository (IMAGE) and image.tag (TAG).",
    inputs: [
      { "--set": { prefix: "image.repository=", variable: "IMAGE" } },
      { "--set-string": { prefix: "image.tag=", variable: "TAG" } },
    ],
  });
}
