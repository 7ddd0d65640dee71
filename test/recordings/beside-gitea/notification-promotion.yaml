apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: promotion
  namespace: fleet-default
spec:
  gitRepos:
    selector:
      matchExpressions:
        - key: gate
          operator: Exists
  destinations:
    - name: gate
      gitea:
        apiUrl: https://gitea.example.com
        auth:
          tokenSecretRef:
            name: gitea
            key: token
        tls:
          caSecretRef:
            name: gitea
            key: ca.crt
        commitStatus:
          healthyFor: 2m
