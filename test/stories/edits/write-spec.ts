import { defaultName, type Spec, type Webhook } from "./configuration.ts";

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
export function writeSpec(name: string, spec: Spec): object {
  const { webhook, apps, team, targets = [], isSuspended = false, typo } = spec;
  const destination = {
    name: "pager",
    ...(spec.isProductionOnly === true && { when: "production" }),
    ...(webhook !== undefined && { webhook: writeWebhook(webhook) }),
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
    ...(isSuspended && { suspend: true }),
    ...(targets.length > 0 && { targets: writtenTargets }),
    destinations: [destination],
  };
}

function writeWebhook({ preset, address, service }: Webhook): object {
  if (preset === "slack") return { preset, url: "https://chat.example.com/hook" };
  return {
    preset: "pagerduty",
    url: `https://${address}.pager.example.com/v2/enqueue`,
    auth: { body: { secretRef: { name: service, key: "routingKey" } } },
    ...(preset === "custom" && { body: customBody }),
  };
}
