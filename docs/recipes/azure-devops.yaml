# Azure DevOps: a commit status for every GitRepo in one organization (here acme), whatever its project.
# The Secret "azure-devops" has any username, and a personal access token with the scope vso.code_status.
# No real server was tried. docs/guide/other-hosts.md has the steps and the limits.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: azure-devops
  namespace: fleet-default
spec:
  destinations:
    - name: status
      events: [GitRepoDeploying, GitRepoWaiting, GitRepoReady, GitRepoFailed, GitRepoRolledBack, GitRepoDegraded]
      unchanged: skip
      webhook:
        perCommit: true
        url: https://dev.azure.com/acme/{{gitRepo.project}}/_apis/git/repositories/{{gitRepo.repository}}/commits/{{commit}}/statuses?api-version=7.1
        auth:
          basic:
            usernameSecretRef: { name: azure-devops, key: username }
            passwordSecretRef: { name: azure-devops, key: token }
        # Under load, Azure DevOps delays a request by up to 30 s.
        timeout: 30s
        format: template
        body: |
          {
            "state": "{{#if (eq status.state 'pending')}}pending{{else if (eq status.state 'success')}}succeeded{{else if (eq status.state 'failure')}}failed{{else}}notApplicable{{/if}}",
            "description": {{json status.description}},
            "context": {
              "genre": "{{#if installation}}{{installation}}/{{/if}}fleet",
              "name": "{{gitRepo.namespace}}/{{gitRepo.name}}{{#if target.name}} ({{target.name}}){{/if}}"
            }
          }
