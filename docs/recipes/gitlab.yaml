# GitLab: a status on the deployed commit, for the GitRepos of one project (ID 42 in this example).
# The Secret "gitlab" must contain a token with the api scope.
# Only outcomes are sent, because GitLab rejects a repeated state, such as a second "running".
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: gitlab
  namespace: fleet-default
spec:
  gitRepos:
    names: ["shop"]
  destinations:
    - name: gitlab
      events: [GitRepoReady, GitRepoFailed, GitRepoRolledBack]
      unchanged: skip
      webhook:
        url: https://gitlab.example.com/api/v4/projects/42/statuses/{{commit}}
        auth:
          header:
            name: PRIVATE-TOKEN
            secretRef: { name: gitlab, key: token }
        format: template
        body: |
          {
            "state": "{{#if rollout.failure}}failed{{else if rolledBackTo}}canceled{{else}}success{{/if}}",
            {{#if gitRepo.branch}}"ref": {{json gitRepo.branch}},{{/if}}
            "name": "{{#if installation}}{{installation}}/{{/if}}fleet/{{gitRepo.namespace}}/{{gitRepo.name}}",
            "description": "{{rollout.clusters.ready}}/{{rollout.clusters.total}} clusters ready"
          }
