apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: grace
  namespace: fleet-default
spec:
  gitRepos:
    selector:
      matchExpressions:
        - key: gate
          operator: Exists
  destinations:
    - name: graced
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
          context: graced/{{gitRepo.name}}
          healthyFor: 2m
          unreadyGrace: 90s
