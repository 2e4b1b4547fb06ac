# A node drain evicts one instance at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: locklab
spec:
  maxUnavailable: 1
  # An unready pod does not block a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: locklab
---
# Two of three members are a quorum.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: etcd
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd
