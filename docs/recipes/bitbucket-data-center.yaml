# Bitbucket Data Center: a build status for every GitRepo on one server. Replace bitbucket.example.com in both URLs.
# The Secret "bitbucket" must contain an HTTP access token that can read the repositories.
# Each status requires a URL, which you can point to your board.
# Not tested against a real server. See docs/guide/other-hosts.md for setup and limitations.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: bitbucket-data-center
  namespace: fleet-default
spec:
  destinations:
    - name: status
      events: [GitRepoDeploying, GitRepoWaiting, GitRepoReady, GitRepoFailed, GitRepoRolledBack, GitRepoDegraded]
      unchanged: skip
      webhook:
        perCommit: true
        url: https://bitbucket.example.com/rest/api/latest/projects/{{gitRepo.project}}/repos/{{gitRepo.repository}}/commits/{{commit}}/builds
        auth:
          bearer:
            secretRef: { name: bitbucket, key: token }
        headers:
          X-Atlassian-Token: no-check
        format: template
        body: |
          {
            "key": "{{hash stream}}",
            "name": "{{#if installation}}{{installation}}/{{/if}}fleet/{{gitRepo.namespace}}/{{gitRepo.name}}{{#if target.name}} ({{target.name}}){{/if}}",
            "state": "{{#if (eq status.state 'pending')}}INPROGRESS{{else if (eq status.state 'success')}}SUCCESSFUL{{else if (eq status.state 'failure')}}FAILED{{else}}CANCELLED{{/if}}",
            "description": {{json status.description}},
            "url": "https://bitbucket.example.com/projects/{{gitRepo.project}}/repos/{{gitRepo.repository}}/commits/{{commit}}"
          }
