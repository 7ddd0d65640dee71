# A job that holds a merge request into the default branch until its head has passed the gate on staging.
# Copy it into .gitlab-ci.yml, and set your image and context. docs/guide/other-hosts.md has the set-up and the limits.
# The CI/CD variable GIT_HOST_TOKEN has a token with the scope read_api.
gate:
  image:
    name: registry.example.com/signalman:0.5.0
    # GitLab needs a shell, and the image's own entrypoint starts Signalman.
    entrypoint: [""]
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_TARGET_BRANCH_NAME == $CI_DEFAULT_BRANCH
  needs: []
  inherit: { default: false }
  variables: { GIT_STRATEGY: none }
  # `wait` exits with 3 before GitLab ends the job. The job then starts again, at most twice.
  timeout: 1h
  retry: { max: 2, exit_codes: 3 }
  script:
    # In merged results and merge trains, CI_COMMIT_SHA is a temporary merge. Only there is the other variable set.
    - >-
      node /signalman/src/main.js wait --git-host gitlab --api-url "$CI_SERVER_URL"
      --repository "$CI_MERGE_REQUEST_PROJECT_PATH" --branch "$CI_MERGE_REQUEST_SOURCE_BRANCH_NAME"
      --commit "${CI_MERGE_REQUEST_SOURCE_BRANCH_SHA:-$CI_COMMIT_SHA}"
      --context gate/fleet-default/shop-staging --timeout 55m
