import { newDeploymentErrorSource } from "../fleet/errors/error-source.ts";
import { readError, sanitizeError } from "../fleet/errors/read-error.ts";

/**
 * Up to build 4 (test/upgrade/README.md), 0.1.0 stored Fleet's errors unfiltered, inside Signalman's sentences. This file filters
 * those stored texts. The stored data does not show whether a bundle took values from a Secret, so every cluster error is treated
 * as if it could quote a Secret. Signalman's own text around the error is kept.
 */

const name = String.raw`[a-z0-9][-a-z0-9.]{0,252}`;
const names = String.raw`${name}(?:, ${name})*(?: and \d+ more)?`;
const onlyNames = new RegExp(`^${names}$`);

/**
 * What Signalman puts before an error: names of clusters and of a bundle, the location of an overdue wait, and its start time.
 * An example is `berlin, oslo: shop-web: not ready since 12:03 UTC: `.
 */
const ownPrefix = new RegExp(
  String.raw`^(?:${[
    `${names}: `,
    String.raw`on ${name}, |not ready since \d\d:\d\d UTC: |last error, from before this commit: `,
    String.raw`[^:()\n]{1,200} \((?:bundle ${name}|cluster ${name}|, )+\)(?:: |$)`,
  ].join("|")})*`,
);

/** The reasons for a wait that quote no error. */
const ownReason = new RegExp(
  String.raw`^(?:${[
    "(?:a cluster is |may be )?held back |last check-in at |its agent has never |outside of the schedule$|live resources differ$",
    String.raw`waiting for [-\w., ]+$|dependsOn: bundle |StatefulSet \S+: the fix may wait |Job \S+ is missing: drop its `,
  ].join("|")})`,
);

/** The missed deadlines that name neither a bundle nor a cluster. */
const overdueSentences: ReadonlySet<string> = new Set([
  "Fleet has not looked at the GitRepo's latest change",
  "Fleet has not taken up the forced sync",
  "the Job that applies the commit has not ended",
  "Fleet has made no Job for the commit",
  "the commit brought no bundles",
  "a cluster has no BundleDeployment yet",
]);
/** The prefixes of failures that come from a poll, a Job or Fleet's controller. These have no access to a Secret's values. */
const nonClusterFailure = /^Fleet (?:could not apply this|uninstalled |cannot update a bundle)/;

/** Filters a stored cluster error, with or without Signalman's prefix. */
export function sanitizeLegacyClusterError(text: string): string {
  const prefix = ownPrefix.exec(text)?.[0] ?? "";
  const error = text.slice(prefix.length);
  const mayQuoteSecret = !ownReason.test(error) && !overdueSentences.has(error);
  return prefix + sanitizeError(error, mayQuoteSecret);
}

/** Filters a stored sentence of the form `prefix: names: reason`, as `formatSentence` writes it. */
export function sanitizeLegacySentence(sentence: string): string {
  const end = sentence.indexOf(": ") + ": ".length;
  const hasReason = sentence.includes(": ") && !onlyNames.test(sentence.slice(end));
  if (!hasReason || nonClusterFailure.test(sentence)) return sanitizeError(sentence, false);
  return sentence.slice(0, end) + sanitizeLegacyClusterError(sentence.slice(end));
}

/** Filters a stored text of `formatFullError`. `cause` is the sentence about the same failure, if that is known. */
export function sanitizeLegacyFullError(error: string, cause = ""): string {
  if (nonClusterFailure.test(cause)) return sanitizeError(error, false);
  const blocks = error.split(new RegExp(String.raw`\n\n(?=${name} on [^\n]{1,2000}:\n)`)).map((block) => {
    const [heading, bundle] = new RegExp(String.raw`^(${name}) on [^\n]{1,2000}:\n`).exec(block) ?? [];
    if (heading === undefined) return sanitizeLegacyClusterError(block);
    const text = block.slice(heading.length);
    const since = /^not ready since \d\d:\d\d UTC: /.exec(text)?.[0] ?? "";
    return heading + since + readError(text.slice(since.length), newDeploymentErrorSource({ metadata: { name: bundle } }, true));
  });
  return blocks.join("\n\n");
}
