# Extends the `locklab` policy.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: locklab-metrics
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: locklab
  policyTypes: [Ingress]
  ingress:
    # The namespace of Prometheus.
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: 8080
