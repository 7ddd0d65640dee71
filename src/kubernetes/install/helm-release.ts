import { gunzipSync } from "node:zlib";
import { type RawObject, parseJson, toArray, toObject } from "../../core/fleet/raw-value.ts";
import { resources } from "../resources.ts";
import type { Install } from "./read-install.ts";
import { type UserReader, forbidden } from "./user-reader.ts";

/** A Secret has at most 1 MiB, but compressed data can grow a thousandfold. */
const releaseBytesMax = 64 * 2 ** 20;

/**
 * The values that the user has set for Signalman's chart, which the next upgrade keeps. They may contain credentials. null if Helm
 * does not manage the install, or if its release cannot be read.
 */
export async function readReleaseValues(reader: UserReader, install: Install): Promise<RawObject | null> {
  const { namespace, release: name, isSubchart } = install;
  if (!/^[-.a-z0-9]+$/.test(name)) return null;
  const secrets = await reader.list(resources.secrets, { namespace, labelSelector: `owner=helm,name=${name},status=deployed` });
  if (secrets === forbidden) return null;
  const latest = secrets.toSorted((one, other) => getRevision(one) - getRevision(other)).at(-1);
  const release = latest === undefined ? null : decodeRelease(latest);
  if (release === null) return null;
  return isSubchart ? findSubchartValues(release) : toObject(release["config"]);
}

function getRevision({ metadata }: RawObject): number {
  return Number(toObject(toObject(metadata)["labels"])["version"]);
}

/** Helm stores gzipped JSON in base64, which Kubernetes encodes once more. */
function decodeRelease({ data }: RawObject): RawObject | null {
  const stored = Buffer.from(String(toObject(data)["release"]), "base64").toString();
  try {
    return toObject(parseJson(gunzipSync(Buffer.from(stored, "base64"), { maxOutputLength: releaseBytesMax }).toString()));
  } catch {
    return null;
  }
}

/** A subchart's values are in its parent's values.yaml, and in the user's values. null if it has an alias, or is nested. */
function findSubchartValues({ chart, config }: RawObject): RawObject | null {
  const { metadata, values } = toObject(chart);
  const dependencies = toArray(toObject(metadata)["dependencies"]).map(toObject);
  if (!dependencies.some((it) => (it["alias"] || it["name"]) === "signalman")) return null;
  const ofParent = toObject(toObject(values)["signalman"]);
  const ofUser = toObject(toObject(config)["signalman"]);
  return mergeValues(ofParent, ofUser);
}

function mergeValues(lower: RawObject, upper: RawObject): RawObject {
  const isMap = (value: unknown) => typeof value === "object" && value !== null && !Array.isArray(value);
  const merged = Object.entries(upper).map(([key, value]) => {
    return [key, isMap(value) ? mergeValues(toObject(lower[key]), toObject(value)) : value] as const;
  });
  return { ...lower, ...Object.fromEntries(merged) };
}
