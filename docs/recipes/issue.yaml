# The Secret "issues" must contain a token under the key "token". It needs write:issue on Gitea, or "Issues: write" on GitHub.
# The URL below is for Gitea. For GitHub, use https://api.github.com/repos/acme/operations/issues.
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: issue, namespace: fleet-default }
spec:
  destinations:
    - name: issue
      webhook:
        preset: issue
        url: https://gitea.example.com/api/v1/repos/acme/operations/issues
        auth: { bearer: { secretRef: { name: issues, key: token } } }
