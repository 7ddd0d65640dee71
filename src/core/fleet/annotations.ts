import { limits } from "../limits.ts";
import type { Metadata } from "./metadata.ts";
import { textsOf } from "./raw-value.ts";
import { withoutCredentials } from "./without-credentials.ts";

/** Annotations that tools write for themselves; kubectl's holds the whole object as it was applied. */
const toolAnnotation = /(?:^|\.)(?:kubernetes\.io|k8s\.io|cattle\.io|helm\.sh|argoproj\.io|signalman\.dev)\//;

/** The annotations that people wrote, for templates and conditions: short ones, without a password in any URL. */
export function annotationsOf({ annotations }: Pick<Metadata, "annotations">): Readonly<Record<string, string>> {
  const written = Object.entries(textsOf(annotations)).filter(([name, text]) => {
    return !toolAnnotation.test(name) && text.length <= limits.annotationMax;
  });
  return Object.fromEntries(written.slice(0, limits.annotationsMax).map(([name, text]) => [name, withoutCredentials(text)]));
}
