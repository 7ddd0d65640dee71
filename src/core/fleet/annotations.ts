import type { Metadata } from "./metadata.ts";
import { toStringMap } from "./raw-value.ts";
import { stripCredentials } from "./strip-credentials.ts";

/** Limits for a GitRepo's annotations in messages. People write a channel, an address or a name; long values come from tools. */
const annotationsMax = 10;
const annotationLengthMax = 200;

/** Annotations that tools write for themselves; kubectl's holds the whole object as it was applied. */
const toolAnnotation = /(?:^|\.)(?:kubernetes\.io|k8s\.io|cattle\.io|helm\.sh|argoproj\.io|signalman\.dev)\//;

/** The users' annotations, for templates and conditions: only short ones, with passwords removed from URLs. */
export function getUserAnnotations({ annotations }: Pick<Metadata, "annotations">): Readonly<Record<string, string>> {
  const kept = Object.entries(toStringMap(annotations)).filter(([name, text]) => {
    return !toolAnnotation.test(name) && text.length <= annotationLengthMax;
  });
  return Object.fromEntries(kept.slice(0, annotationsMax).map(([name, text]) => [name, stripCredentials(text)]));
}
