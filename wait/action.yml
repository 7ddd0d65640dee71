name: Wait until Fleet has deployed a commit
description: Waits until Signalman's commit status shows that the clusters run the commit. Needs no access to the clusters.
branding:
  icon: clock
  color: green
inputs:
  context:
    description: The commit status's name on GitHub, such as fleet/NAMESPACE/GITREPO or fleet/NAMESPACE/GITREPO (TARGET).
    required: true
  commit:
    description: The full SHA of the commit.
    default: ${{ github.sha }}
  repository:
    description: The repository on GitHub that has the commit, as OWNER/NAME.
    default: ${{ github.repository }}
  branch:
    description: The branch on which to look for a newer commit that deployed this one. By default the workflow's branch.
  timeout:
    description: How long to wait, such as 20m or 1h30m.
    default: 20m
  token:
    description: A token that may read the repository's commit statuses.
    default: ${{ github.token }}
runs:
  using: node24
  main: ../scripts/action/wait.ts
