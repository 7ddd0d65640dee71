# A job that blocks a merge request to the default branch until its head commit passes the staging gate.
# Copy it into .gitlab-ci.yml, and set your image and context. See docs/guide/other-hosts.md for setup and limitations.
# The CI/CD variable GIT_HOST_TOKEN must contain a token with the read_api scope.
gate:
  image:
    name: registry.example.com/signalman:0.6.0
    # GitLab needs a shell, but the image's default entrypoint starts Signalman.
    entrypoint: [""]
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_TARGET_BRANCH_NAME == $CI_DEFAULT_BRANCH
  needs: []
  inherit: { default: false }
  variables: { GIT_STRATEGY: none }
  # `wait` exits with 3 before the job times out. GitLab then retries the job up to twice.
  timeout: 1h
  retry: { max: 2, exit_codes: 3 }
  script:
    # In merged results pipelines and merge trains, CI_COMMIT_SHA is a temporary merge commit, so use the source branch SHA.
    - >-
      node /signalman/src/main.js wait --git-host gitlab --api-url "$CI_SERVER_URL"
      --repository "$CI_MERGE_REQUEST_PROJECT_PATH" --branch "$CI_MERGE_REQUEST_SOURCE_BRANCH_NAME"
      --commit "${CI_MERGE_REQUEST_SOURCE_BRANCH_SHA:-$CI_COMMIT_SHA}"
      --context gate/fleet-default/shop-staging --timeout 55m
