import { eventTypes, type EventType } from "../../event-schema/event-types.ts";
import { formatChoices } from "../../fields/format-value.ts";
import { findClosestMatch } from "../../text/suggest.ts";

/** Fleet's states, and the verbs of other subjects' events. Spelling alone does not lead from these to the right event. */
const synonyms: readonly (readonly [RegExp, readonly EventType[]])[] = [
  [/^(ready|deployed|online|healthy|succeeded|success)$/, ["BundleDeployed", "GitRepoReady", "AppDeployed", "ClusterOnline"]],
  [/^(notready|errapplied|error|failed|failure|down)$/, ["BundleFailed", "GitRepoFailed", "AppFailed", "ClusterOffline"]],
  [/^(modified|drifted|drift)$/, ["BundleDrifted", "GitRepoDegraded"]],
  [/^(waitapplied|outofsync|pending)$/, ["GitRepoDeploying", "AppDeploying"]],
  [/^deleted$/, ["BundleRemoved", "GitRepoRemoved", "AppRemoved", "ClusterRemoved"]],
  [/^created$/, ["GitRepoAdded"]],
];

/** The remedy for an unknown event: the event that was probably meant, or else the events about the same subject. */
export function suggestEvent(name: string): string {
  const [, subject = "", state = ""] = /^(gitrepo|bundle|cluster|app)?(.*)$/s.exec(name.toLowerCase()) ?? [];
  const subjectEvents = eventTypes.filter((it) => it.toLowerCase().startsWith(subject));
  const similar = synonyms.find(([pattern]) => pattern.test(state))?.[1] ?? [];
  const [synonym] = subject === "" ? [] : similar.filter((it) => subjectEvents.includes(it));
  const suggestion = synonym ?? findClosestMatch(name, eventTypes);
  if (suggestion !== null) return `Did you mean "${suggestion}"?`;
  return subject === "" && similar.length > 0
    ? `Did you mean ${formatChoices(similar)}?`
    : `Use ${formatChoices(subjectEvents)}.`;
}
