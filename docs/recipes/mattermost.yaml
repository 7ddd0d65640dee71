# Mattermost: an incoming webhook. "username" applies only if the System Console lets integrations override user names.
# The Secret "mattermost" has the webhook URL under the key "url". Mattermost renders Markdown, so md escapes the text.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: mattermost
  namespace: fleet-default
spec:
  # For a message in each stage, name the Notification that has your targets.
  # targetsFrom: deployments
  destinations:
    - name: mattermost
      events: [AppDeployed, AppRolledBack, AppWarning, AppFailed, AppRecovered, AppRemoved]
      webhook:
        urlSecretRef: { name: mattermost, key: url }
        # A failure mentions its authors: their logins on the git host, and their user names in Mattermost.
        mentions:
          YOUR-LOGIN: your.name
        format: template
        body: |
          { "username": "Fleet", "text": "**{{md brief.headline}}**{{#if brief.cause}}\n{{md brief.cause}}{{/if}}{{#if brief.names}}\n{{md brief.names}}{{/if}}{{#each brief.links}}\n[{{md title}}]({{url}}) {{md byline}}{{/each}}{{#if rollout.failure}}{{#each mentions}} @{{id}}{{/each}}{{/if}}" }
