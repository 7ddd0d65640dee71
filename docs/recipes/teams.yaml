# In Teams, create a workflow that starts "when a Teams webhook request is received".
# The Secret "teams" must contain the workflow URL under the key "url".
apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: teams, namespace: fleet-default }
spec:
  destinations:
    - name: teams
      webhook:
        preset: teams
        urlSecretRef: { name: teams, key: url }
