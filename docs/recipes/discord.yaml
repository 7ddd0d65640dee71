# Discord: a channel webhook. Discord requires a User-Agent of this form; use your own URL and version.
# The Secret "discord" has the webhook URL under the key "url". Append ?wait=true to that URL: without it Discord answers
# before it has saved the message, and reports no error if it loses it.
# A title stands outside its link, because Discord escapes nothing in a link's label and shows the backslashes.
# allowed_mentions disables all mentions but those of the authors.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: discord
  namespace: fleet-default
spec:
  # For a message in each stage, name the Notification that has your targets.
  # targetsFrom: deployments
  destinations:
    - name: discord
      events: [AppDeployed, AppRolledBack, AppWarning, AppFailed, AppRecovered, AppRemoved]
      webhook:
        urlSecretRef: { name: discord, key: url }
        headers:
          User-Agent: DiscordBot (https://github.com/YOUR-ORG/signalman, 1)
        # A failure mentions its authors: their logins on the git host, and their user ids in Discord, in quotes.
        mentions:
          YOUR-LOGIN: "123456789012345678"
        format: template
        body: |
          {
            "content": "**{{discord brief.headline}}**{{#if brief.cause}}\n{{discord brief.cause}}{{/if}}{{#if brief.names}}\n{{discord brief.names}}{{/if}}{{#each brief.links}}\n{{discord title}}{{#if byline}} {{discord byline}}{{/if}} · [open](<{{url}}>){{/each}}{{#if rollout.failure}}{{#each mentions}} <@{{id}}>{{/each}}{{/if}}",
            "allowed_mentions": { "parse": []{{#if mentions}}, "users": [{{#each mentions}}{{json id}}{{#unless @last}}, {{/unless}}{{/each}}]{{/if}} }
          }
