# Bitbucket Cloud: a build status for every GitRepo, in the repository that it names.
# The Secret "bitbucket" has an account's e-mail address as username, and an API token that may read repositories.
# A key has at most 40 characters, so it is a hash. A status needs a link: you may put your board there.
# No real server was tried. docs/guide/other-hosts.md has the steps and the limits.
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
