# GitHub Actions: repository_dispatch starts a workflow in the GitRepo's repository whenever a commit is deployed.
# The GitHub App (or token) needs Contents: read and write. Put this workflow on the default branch:
#
#   on:
#     repository_dispatch:
#       types: [deployed]
#   jobs:
#     smoke-test:
#       runs-on: ubuntu-latest
#       concurrency: deployed${{ github.event.client_payload.data.installation }}
#       steps:
#         - uses: actions/checkout@v4
#           with: { ref: "${{ github.event.client_payload.data.rolledBackTo || github.event.client_payload.data.commit }}" }
#         - run: ./smoke-test
#
# After a rollback, "commit" is the commit that was rolled back, and "rolledBackTo" is the commit now deployed.
# client_payload contains the event (docs/reference/events.md) and its ID. If GitHub's response is lost, the event can arrive twice.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: smoke-test
  namespace: fleet-default
spec:
  destinations:
    - name: actions
      unchanged: skip
      events: [GitRepoReady, GitRepoRolledBack]
      github:
        repositoryDispatch:
          eventType: deployed
