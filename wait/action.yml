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
  timeout:
    description: How long to wait, such as 20m or 1h30m.
    default: 20m
  token:
    description: A token that may read the repository's commit statuses.
    default: ${{ github.token }}
runs:
  using: composite
  steps:
    - shell: bash
      env:
        CONTEXT: ${{ inputs.context }}
        COMMIT: ${{ inputs.commit }}
        REPOSITORY: ${{ inputs.repository }}
        TIMEOUT: ${{ inputs.timeout }}
        GITHUB_TOKEN: ${{ inputs.token }}
      run: '"$GITHUB_ACTION_PATH/../scripts/action.sh" wait "--repository=$REPOSITORY" "--commit=$COMMIT" "--context=$CONTEXT" "--timeout=$TIMEOUT"'
