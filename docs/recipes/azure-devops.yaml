# Azure DevOps: a commit status for every GitRepo in one organization (acme in this example), in any project.
# The Secret "azure-devops" must contain any username and a personal access token with the vso.code_status scope.
# Not tested against a real server. See docs/guide/other-hosts.md for setup and limitations.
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
