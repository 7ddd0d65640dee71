import type { Metadata } from "./metadata.ts";
import { textsOf } from "./raw-value.ts";
import { withoutCredentials } from "./without-credentials.ts";

/** Limits for a GitRepo's annotations in messages. People write a channel, an address or a name; long values come from tools. */
const annotationsMax = 10;
const annotationMax = 200;

/** Annotations that tools write for themselves; kubectl's holds the whole object as it was applied. */
const toolAnnotation = /(?:^|\.)(?:kubernetes\.io|k8s\.io|cattle\.io|helm\.sh|argoproj\.io|signalman\.dev)\//;

/** The annotations that people wrote, for templates and conditions: short ones, without a password in any URL. */
export function annotationsOf({ annotations }: Pick<Metadata, "annotations">): Readonly<Record<string, string>> {
  const written = Object.entries(textsOf(annotations)).filter(([name, text]) => {
    return !toolAnnotation.test(name) && text.length <= annotationMax;
  });
  return Object.fromEntries(written.slice(0, annotationsMax).map(([name, text]) => [name, withoutCredentials(text)]));
}
