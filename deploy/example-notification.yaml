# Posts commit statuses and pull request comments for every GitRepo in fleet-default. Also sends a chat message when a commit
# is deployed, fails or is rolled back, and when Fleet loses or regains access to a repository.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: deployments
  namespace: fleet-default
spec:
  destinations:
    - name: status
      github:
        commitStatus: { scope: apps }
    - name: pr
      github:
        pullRequestComment: {}
    - name: chat
      events: [GitRepoReady, GitRepoFailed, GitRepoRolledBack, GitRepoUnreadable, GitRepoReadable]
      unchanged: skip
      webhook:
        url: https://hooks.example.com/deploys
        format: template
        body: '{"text": {{json summary}}}'
        auth:
          bearer:
            secretRef:
              name: chat
              key: token
