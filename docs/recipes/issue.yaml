# An issue that opens when an app fails in a stage, gets a comment for each further failure, and closes when the failure ends.
# This is Gitea's URL. For GitHub, write https://api.github.com/repos/acme/operations/issues.
# The Secret "issues" has a token that may write issues under the key "token".
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: issue
  namespace: fleet-default
spec:
  # For an issue in each stage, name the Notification that has your targets.
  # targetsFrom: deployments
  destinations:
    - name: issue
      events: [AppFailed, AppRecovered, AppRemoved]
      when: rollout.failure != null || endsFailure
      webhook:
        url: https://gitea.example.com/api/v1/repos/acme/operations/issues
        auth:
          bearer:
            secretRef: { name: issues, key: token }
        format: template
        body: |
          {
            "title": "{{brief.headline}}",
            "body": "{{md summary}}\n
            {{~#if brief.names}}\n- Apps: {{md brief.names}}{{/if}}
            {{~#each brief.links}}\n- [{{md title}}]({{url}}) {{md byline}}{{/each}}"
          }
        remember:
          number: answer.number
        followUp:
          per: failure
          # GitHub redirects from an issue that was transferred. The next failure then opens a new one.
          lostWhen: status in [301, 302, 307, 308, 404, 410]
          requests:
            # A further failure reopens an issue that was closed too early.
            - method: PATCH
              path: "{{remembered.number}}"
              body: |
                { "state": "{{#if rollout.failure}}open{{else}}closed{{/if}}" }
            - path: "{{remembered.number}}/comments"
              body: |
                { "body": "{{md summary}}" }
