# Locklab has no user accounts, so any client that reaches it can purchase and reset. Network policies do not
# affect `kubectl port-forward`.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: locklab
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: locklab
  policyTypes: [Ingress, Egress]
  ingress:
    # All pods in this namespace, such as k6 runners.
    - from:
        - podSelector: {}
      ports:
        - port: 8080
  # The embedded Redis runs in the same pod.
  egress: []
