import { eventTypes, type EventType } from "../../event-schema/event-types.ts";
import { oneOf } from "../../fields/found.ts";
import { nearest } from "../../text/suggest.ts";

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
export function suggestEvent(written: string): string {
  const [, subject = "", state = ""] = /^(gitrepo|bundle|cluster|app)?(.*)$/s.exec(written.toLowerCase()) ?? [];
  const ofSubject = eventTypes.filter((it) => it.toLowerCase().startsWith(subject));
  const alike = synonyms.find(([pattern]) => pattern.test(state))?.[1] ?? [];
  const [synonym] = subject === "" ? [] : alike.filter((it) => ofSubject.includes(it));
  const meant = synonym ?? nearest(written, eventTypes);
  if (meant !== null) return `Did you mean "${meant}"?`;
  return subject === "" && alike.length > 0 ? `Did you mean ${oneOf(alike)}?` : `Use ${oneOf(ofSubject)}.`;
}
