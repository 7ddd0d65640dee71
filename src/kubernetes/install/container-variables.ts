import { type RawObject, toArray, toName, toObject } from "../../core/fleet/raw-value.ts";
import { resources } from "../resources.ts";
import { type UserReader, forbidden } from "./user-reader.ts";

export interface ContainerEnv {
  /** They include credentials, so they must not be kept or shown. */
  readonly env: Readonly<Record<string, string>>;
  /** False if the user may not read one of the Secrets or ConfigMaps that they come from. */
  readonly isComplete: boolean;
}

/** The environment that a container would get if it started now. Variables that come from the Pod's own fields are omitted. */
export async function readContainerEnv(reader: UserReader, container: RawObject, namespace: string): Promise<ContainerEnv> {
  const env: Record<string, string> = {};
  let isComplete = true;
  const readData = async (secretRef: unknown, configMapRef: unknown): Promise<Readonly<Record<string, string>>> => {
    const name = toName(toObject(secretRef ?? configMapRef)["name"]);
    if (name === "") return {};
    const object = await reader.get(secretRef === undefined ? resources.configMaps : resources.secrets, { namespace, name });
    if (object === forbidden) isComplete = false;
    const decode = (value: unknown) =>
      secretRef === undefined ? String(value) : Buffer.from(String(value), "base64").toString();
    return Object.fromEntries(Object.entries(toObject(toObject(object)["data"])).map(([key, value]) => [key, decode(value)]));
  };
  for (const { secretRef, configMapRef } of toArray(container["envFrom"]).map(toObject))
    Object.assign(env, await readData(secretRef, configMapRef));
  for (const { name, value, valueFrom } of toArray(container["env"]).map(toObject)) {
    const { secretKeyRef, configMapKeyRef } = toObject(valueFrom);
    const key = toName(toObject(secretKeyRef ?? configMapKeyRef)["key"]);
    const text = typeof value === "string" ? value : (await readData(secretKeyRef, configMapKeyRef))[key];
    if (text !== undefined) env[toName(name)] = text;
  }
  return { env, isComplete };
}
