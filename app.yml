# GitHub App manifest (docs: github.com/settings/apps/new?manifest). It requests only the permissions that Signalman needs.
# The name is omitted because App names must be unique. `setup` suggests a name.
description: Reports what Rancher Fleet deployed where, as commit statuses and pull request comments.
# The App's home page. GitHub requires it and links to it from check runs.
url: https://fleet.rancher.io
public: false
default_permissions:
  # Commit statuses on deployed commits and on the heads of merged pull requests.
  statuses: write
  # For `deployment` destinations. Without this permission they fail with Refused; other destinations still work.
  deployments: write
  # To comment on pull requests, and to find the pull requests of a commit.
  pull_requests: write
  # To compare commits, and to read a branch's head.
  contents: read
  metadata: read
default_events:
  # Optional: Signalman also works without webhooks.
  - push
