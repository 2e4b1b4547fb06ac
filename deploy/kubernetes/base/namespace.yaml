apiVersion: v1
kind: Namespace
metadata:
  name: locklab
  labels:
    # Pod Security admission rejects pods that need more privileges than these manifests do.
    pod-security.kubernetes.io/enforce: restricted
