# Discord: one message for each change of an app, edited as the rollout goes on. An edit notifies nobody, and a webhook cannot reply, so
# a warning or a failure is also a message of its own.
# The Secret "discord" has the webhook URL under the key "url". It must end with ?wait=true, or Discord does not answer with
# the message's id. Discord requires a User-Agent of this form; use your own URL and version.
# A title stands outside its link, because Discord escapes nothing in a link's label and shows the backslashes.
# allowed_mentions disables all mentions but those of the authors.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: discord-one-message
  namespace: fleet-default
spec:
  # For a message in each stage, name the Notification that has your targets.
  # targetsFrom: deployments
  destinations:
    - name: discord
      events: [AppDeploying, AppWaiting, AppDeployed, AppRolledBack, AppWarning, AppFailed, AppRecovered, AppRemoved]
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
        remember:
          id: answer.id
        followUp:
          requests:
            - method: PATCH
              path: messages/{{remembered.id}}
            - when: rollout.failure != null || type == "AppWarning"
