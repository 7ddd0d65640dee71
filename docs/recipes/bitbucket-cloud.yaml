# Bitbucket Cloud: a build status for every GitRepo, in that GitRepo's repository.
# The Secret "bitbucket" must contain the account's email address as the username, and an API token that can read repositories.
# The status key is hashed because it is limited to 40 characters.
# Each status requires a URL, which you can point to your board.
# Not tested against a real server. See docs/guide/other-hosts.md for setup and limitations.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: bitbucket-cloud
  namespace: fleet-default
spec:
  destinations:
    - name: status
      events: [GitRepoDeploying, GitRepoWaiting, GitRepoReady, GitRepoFailed, GitRepoRolledBack, GitRepoDegraded]
      unchanged: skip
      webhook:
        perCommit: true
        url: https://api.bitbucket.org/2.0/repositories/{{gitRepo.owner}}/{{gitRepo.repository}}/commit/{{commit}}/statuses/build
        auth:
          basic:
            usernameSecretRef: { name: bitbucket, key: username }
            passwordSecretRef: { name: bitbucket, key: token }
        format: template
        body: |
          {
            "key": "{{hash stream}}",
            "name": "{{#if installation}}{{installation}}/{{/if}}fleet/{{gitRepo.namespace}}/{{gitRepo.name}}{{#if target.name}} ({{target.name}}){{/if}}",
            "state": "{{#if (eq status.state 'pending')}}INPROGRESS{{else if (eq status.state 'success')}}SUCCESSFUL{{else if (eq status.state 'failure')}}FAILED{{else}}STOPPED{{/if}}",
            "description": {{json status.description}},
            "url": "https://bitbucket.org/{{gitRepo.owner}}/{{gitRepo.repository}}/commits/{{commit}}"
          }
