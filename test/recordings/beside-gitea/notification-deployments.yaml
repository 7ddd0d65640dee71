apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: deployments
  namespace: fleet-default
spec:
  gitRepos:
    selector:
      matchExpressions:
        - key: stages
          operator: DoesNotExist
  maxOffline: 1
  destinations:
    - name: status
      unchanged: skip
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
        commitStatus: { scope: gitRepo }
    - name: pr
      unchanged: skip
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
        pullRequestComment:
          announceFailures: false
          cherryPicks: true
          previews: true
          sources:
            cart: acme/cart
