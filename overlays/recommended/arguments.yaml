# Made by `npm run generate` from deploy/chart. Do not edit.
#
# A patch for the Deployment. Signalman uses only the Secrets that are labelled for it, and does not receive GitHub's webhooks.
- op: replace
  path: /spec/template/spec/containers/0/args
  value:
    - run
    - --no-app
    - --require-secret-label
