name: Wait until Fleet has deployed a commit
description: Waits until Signalman's commit status shows that the commit is deployed. Does not need cluster access.
branding:
  icon: clock
  color: green
inputs:
  context:
    description: The name of the commit status, such as fleet/NAMESPACE/GITREPO or fleet/NAMESPACE/GITREPO (TARGET).
    required: true
  commit:
    description: The full SHA of the commit. Defaults to the pull request's head, or its merge commit once it is merged, or else the workflow's commit.
    default: ${{ github.event.pull_request.merged && github.event.pull_request.merge_commit_sha || github.event.pull_request.head.sha || github.sha }}
  repository:
    description: The GitHub repository that contains the commit, as OWNER/NAME.
    default: ${{ github.repository }}
  branch:
    description: The branch to search for a newer deployed commit that includes this commit. Defaults to the branch of the default commit.
    default: ${{ github.event.pull_request.merged && github.event.pull_request.base.ref || github.event.pull_request.head.ref }}
  timeout:
    description: How long to wait, such as 20m or 1h30m.
    default: 20m
  token:
    description: A token with read access to the repository's commit statuses.
    default: ${{ github.token }}
runs:
  using: node24
  main: ../scripts/action/wait.ts
