apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata:
  name: audit
  namespace: fleet-default
spec:
  maxOffline: 1
  destinations:
    - name: audit
      unchanged: skip
      order: every
      events:
        - GitRepoReady
        - GitRepoFailed
        - GitRepoRolledBack
        - GitRepoDegraded
        - GitRepoWaiting
        - GitRepoUnreadable
        - GitRepoReadable
        - GitRepoRemoved
        - BundleDrifted
        - ClusterOffline
        - ClusterOnline
      webhook:
        url: http://hooks.example.com:9092/audit
