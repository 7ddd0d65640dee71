import { type RawObject, listOf, nameOf, objectOf } from "../../core/fleet/raw-value.ts";
import { cut } from "../../core/text/cut.ts";
import type { Install, InstalledShard } from "../../kubernetes/install/read-install.ts";
import { withoutSecrets } from "../../secrets/without-secrets.ts";
import type { Remedies, Remedy } from "./remedies.ts";

/** Why a Pod of Signalman will not run by waiting. */
export interface PodTrouble {
  readonly kind: "image" | "exit" | "rejected" | "other";
  /** "" if the Pod was rejected. */
  readonly pod: string;
  /** A whole sentence. */
  readonly text: string;
}

const imageReasons: ReadonlySet<string> = new Set(["ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName"]);
const quotedMax = 300;

/** null if Kubernetes creates the Pods of this Deployment. */
export function rejectionOf({ podRejection }: InstalledShard): PodTrouble | null {
  return podRejection === "" ? null : { kind: "rejected", pod: "", text: `Kubernetes rejects its Pod: ${quoted(podRejection)}` };
}

/** null for a Pod that is ready, is starting or is being deleted. */
export function troubleOf({ metadata, status }: RawObject): PodTrouble | null {
  const { name, deletionTimestamp } = objectOf(metadata);
  if (deletionTimestamp !== undefined) return null;
  const pod = nameOf(name);
  const { conditions, containerStatuses } = objectOf(status);
  const unscheduled = listOf(conditions)
    .map(objectOf)
    .find((it) => it["reason"] === "Unschedulable");
  if (unscheduled !== undefined)
    return { kind: "other", pod, text: `the Pod cannot be scheduled: ${quoted(unscheduled["message"])}` };
  const { image, state, lastState, ready } =
    listOf(containerStatuses)
      .map(objectOf)
      .find((it) => it["name"] === "signalman") ?? {};
  const waiting = objectOf(objectOf(state)["waiting"]);
  const reason = nameOf(waiting["reason"]);
  if (imageReasons.has(reason)) return { kind: "image", pod, text: `the image ${nameOf(image)} cannot be pulled.` };
  if (reason === "CreateContainerConfigError") return { kind: "other", pod, text: quoted(waiting["message"]) };
  const ended = objectOf(objectOf(state)["terminated"] ?? objectOf(lastState)["terminated"]);
  // It exits with 0 to load new keys.
  if (ready === true || !ended["exitCode"]) return null;
  if (ended["reason"] === "OOMKilled")
    return { kind: "other", pod, text: "the container ran out of memory. Increase resources.limits.memory." };
  return { kind: "exit", pod, text: `the container exited: ${quoted(ended["message"] ?? ended["reason"])}` };
}

/** The last line of a message from Kubernetes, as a sentence. For an exit, that is the last line of Signalman's own log. */
function quoted(message: unknown): string {
  const last = typeof message === "string" ? (message.trim().split("\n").at(-1) ?? "") : "";
  return `${cut(withoutSecrets(last), quotedMax).replace(/\.$/, "")}.`;
}

export function podRemedy(
  { kind, pod }: PodTrouble,
  { install, shard, remedies }: { install: Install; shard: InstalledShard; remedies: Remedies },
): Remedy {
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
