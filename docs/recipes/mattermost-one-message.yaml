# Mattermost: one message for each change of an app, edited as the rollout goes on. An edit notifies nobody, so a warning or a
# failure is also a reply.
# An incoming webhook cannot edit, so this needs a bot. The Secret "mattermost" has its token under the key "token".
# Add the bot to the channel, and write the channel's id below. Mattermost renders Markdown, so md escapes the text.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: mattermost-one-message
  namespace: fleet-default
spec:
  # For a message in each stage, name the Notification that has your targets.
  # targetsFrom: deployments
  destinations:
    - name: mattermost
      events: [AppDeploying, AppWaiting, AppDeployed, AppRolledBack, AppWarning, AppFailed, AppRecovered, AppRemoved]
      webhook:
        url: https://mattermost.example.com/api/v4/posts
        auth:
          bearer:
            secretRef: { name: mattermost, key: token }
        # A failure mentions its authors: their logins on the git host, and their user names in Mattermost.
        mentions:
          YOUR-LOGIN: your.name
        format: template
        body: |
          {
            "channel_id": "YOUR-CHANNEL-ID",
            "message": "**{{md brief.headline}}**{{#if brief.cause}}\n{{md brief.cause}}{{/if}}{{#if brief.names}}\n{{md brief.names}}{{/if}}{{#each brief.links}}\n[{{md title}}]({{url}}) {{md byline}}{{/each}}{{#if rollout.failure}}{{#each mentions}} @{{id}}{{/each}}{{/if}}"
          }
        remember:
          id: answer.id
          channel: answer.channel_id
        followUp:
          # Mattermost answers 403 for a deleted post.
          lostWhen: status in [403, 404] || answer.id == "api.post.update_post.permissions_time_limit.app_error"
          requests:
            - method: PUT
              path: "{{remembered.id}}/patch"
              body: |
                { "message": "**{{md brief.headline}}**{{#if brief.cause}}\n{{md brief.cause}}{{/if}}{{#if brief.names}}\n{{md brief.names}}{{/if}}{{#each brief.links}}\n[{{md title}}]({{url}}) {{md byline}}{{/each}}{{#if rollout.failure}}{{#each mentions}} @{{id}}{{/each}}{{/if}}" }
            - when: rollout.failure != null || type == "AppWarning"
              body: |
                {
                  "channel_id": "{{remembered.channel}}",
                  "root_id": "{{remembered.id}}",
                  "message": "**{{md brief.headline}}**{{#if brief.cause}}\n{{md brief.cause}}{{/if}}{{#if brief.names}}\n{{md brief.names}}{{/if}}{{#each brief.links}}\n[{{md title}}]({{url}}) {{md byline}}{{/each}}{{#if rollout.failure}}{{#each mentions}} @{{id}}{{/each}}{{/if}}"
                }
