import { type RawObject, listOf, nameOf, objectOf } from "../../core/fleet/raw-value.ts";
import { resources } from "../resources.ts";
import { type UserReader, forbidden } from "./user-reader.ts";

export interface Variables {
  /** They include credentials, so they must not be kept or shown. */
  readonly env: Readonly<Record<string, string>>;
  /** False if the user may not read one of the Secrets or ConfigMaps that they come from. */
  readonly isComplete: boolean;
}

/** The variables that a container would get if it started now. Those that come from the Pod's own fields are left out. */
export async function readVariables(reader: UserReader, container: RawObject, namespace: string): Promise<Variables> {
  const env: Record<string, string> = {};
  let isComplete = true;
  const dataOf = async (secretRef: unknown, configMapRef: unknown): Promise<Readonly<Record<string, string>>> => {
    const name = nameOf(objectOf(secretRef ?? configMapRef)["name"]);
    if (name === "") return {};
    const object = await reader.get(secretRef === undefined ? resources.configMaps : resources.secrets, { namespace, name });
    if (object === forbidden) isComplete = false;
    const decoded = (value: unknown) =>
      secretRef === undefined ? String(value) : Buffer.from(String(value), "base64").toString();
    return Object.fromEntries(Object.entries(objectOf(objectOf(object)["data"])).map(([key, value]) => [key, decoded(value)]));
  };
  for (const { secretRef, configMapRef } of listOf(container["envFrom"]).map(objectOf))
    Object.assign(env, await dataOf(secretRef, configMapRef));
  for (const { name, value, valueFrom } of listOf(container["env"]).map(objectOf)) {
    const { secretKeyRef, configMapKeyRef } = objectOf(valueFrom);
    const key = nameOf(objectOf(secretKeyRef ?? configMapKeyRef)["key"]);
    const text = typeof value === "string" ? value : (await dataOf(secretKeyRef, configMapKeyRef))[key];
    if (text !== undefined) env[nameOf(name)] = text;
  }
  return { env, isComplete };
}
