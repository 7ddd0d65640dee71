import { defaultName, type Spec, type Webhook } from "./configuration.ts";
import { urls } from "./pager.ts";

/** What `signalman preset pagerduty` prints, with another severity. */
const customBody = `{
  "event_action": "{{#if rollout.failure}}trigger{{else}}{{#if (eq type 'ClusterOffline')}}trigger{{else}}resolve{{/if}}{{/if}}",
  "dedup_key": "fleet/{{alertKey}}",
  "payload": {
    "summary": "{{summary}}",
    "severity": "critical",
    "source": "{{#if cluster}}{{cluster.namespace}}/{{cluster.name}}{{else}}{{gitRepo.namespace}}/{{gitRepo.name}}{{/if}}",
    "custom_details": { "apps": {{json apps}} }
  }
}`;

/** Writes the `spec` of a Notification as an operator would. */
export function writeSpec(name: string, spec: Spec, isClusterWide: boolean): object {
  const { webhook, apps, team, targets = [], suspend, typo } = spec;
  const writeWebhook = (it: Webhook) => writeWebhookIn(it, isClusterWide ? { namespace: "signalman" } : {});
  const destination = {
    name: "pager",
    ...(spec.isProductionOnly === true && { when: "production" }),
    ...(webhook !== undefined && { webhook: writeWebhook(webhook) }),
    ...(suspend === "destination" && { suspend: true }),
    ...(typo === "when" && { when: "prodcution" }),
    ...(typo === "preset" && { webhook: { ...(webhook !== undefined && writeWebhook(webhook)), preset: "pagerdutty" } }),
  };
  const writtenTargets = targets.map((it) => ({
    name: it.env,
    match: { clusterSelector: { matchLabels: { env: it.env } } },
    ...(it.webhook !== undefined && { destinations: [{ name: "pager", webhook: writeWebhook(it.webhook) }] }),
  }));
  return {
    ...(name !== defaultName && { overrides: defaultName }),
    ...(apps !== undefined && { gitRepos: { names: apps } }),
    ...(team !== undefined && { gitRepos: { selector: { matchLabels: { team } } } }),
    ...(suspend === "spec" && { suspend: true }),
    ...(targets.length > 0 && { targets: writtenTargets }),
    destinations: [destination],
  };
}

function writeWebhookIn({ preset, address, service }: Webhook, secrets: { namespace?: string }): object {
  if (preset === "slack") return { preset, url: urls.chat };
  return {
    preset: "pagerduty",
    ...(address === "secret" ? { urlSecretRef: { ...secrets, name: "url", key: "url" } } : address && { url: urls[address] }),
    auth: { body: { secretRef: { ...secrets, name: service, key: "routingKey" } } },
    ...(preset === "custom" && { body: customBody }),
  };
}
