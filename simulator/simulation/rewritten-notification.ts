import type { DestinationForm, DestinationForms } from "./destination-forms.ts";
import { tokenName } from "./simulated-access.ts";
import { movedUrl } from "./moved-receiver.ts";

interface WrittenDestination {
  readonly name: string;
  readonly events?: readonly string[];
  readonly github?: { readonly auth?: object; readonly commitStatus?: { readonly context?: string; readonly group?: string } };
  readonly webhook?: { readonly url: string };
}

/** The default context of a status, equal to the product's `plainContext`. */
const plainContext = "fleet/{{gitRepo.namespace}}/{{gitRepo.name}}{{#if target.name}} ({{target.name}}){{/if}}";

/** The fields of `format: event` that the checkers read. The template sends them and adds `isTemplate`. */
const data = [
  "gitRepo",
  "target",
  "commit",
  "previousCommit",
  "relation",
  "rolledBackFrom",
  "rolledBackTo",
  "pullRequestsPending",
].map((it) => `"${it}": {{json ${it}}}`);
const template = `{"type": {{json type}}, "timestamp": {{json timestamp}}, "isTemplate": true, "data": {${data.join(", ")}} }`;

/** The longest timings of any world. A check that is valid for shorter timings is valid for these too. */
const patientTiming = { settle: "30s", errorGrace: "30s", notReadyDeadline: "2m", maxHold: "5m" };

/** Applies `forms` to a Notification's destinations, and `patientTiming` if `isPatient` is set. */
export function rewrittenNotification(
  object: unknown,
  { forms, isPatient }: { forms: DestinationForms; isPatient: boolean },
): unknown {
  const { spec, ...rest } = object as { spec: { destinations: readonly WrittenDestination[] } };
  const there = spec.destinations.filter(({ name }) => forms.now(name).isThere);
  const destinations = there.map((it) => rewritten(it, forms.now(it.name)));
  return { ...rest, spec: { ...spec, destinations, ...(isPatient && { timing: patientTiming }) } };
}

function rewritten(
  destination: WrittenDestination,
  { place, token, isMoved, isTemplate, order, isBrief }: DestinationForm,
): object {
  const { events, github, webhook } = destination;
  const { commitStatus } = github ?? {};
  return {
    ...destination,
    ...(order !== null && { order }),
    ...(isBrief && events !== undefined && { events: events.filter((it) => it !== "GitRepoDeploying") }),
    ...(commitStatus !== undefined && {
      github: {
        ...(token > 0 && { auth: { tokenSecretRef: { name: tokenName(destination.name, token), key: "token" } } }),
        commitStatus: place === "" ? commitStatus : { ...commitStatus, context: placed(commitStatus, place) },
      },
    }),
    ...(webhook !== undefined && {
      webhook: {
        ...webhook,
        ...(isMoved && { url: movedUrl(webhook.url) }),
        ...(isTemplate && { format: "template", body: template }),
      },
    }),
  };
}

/** Must match `inPlace` in the checkers. */
function placed({ context = plainContext }: { readonly context?: string }, place: string): string {
  return context.replace(/^\w+/, `fleet/${place}`);
}
