# Redis and etcd have no password here, so only their clients may reach them. This requires a network plugin
# that enforces NetworkPolicy.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: redis
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: redis
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: locklab
      ports:
        - port: 6379
  egress: []
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: etcd
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: etcd
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: locklab
      ports:
        - port: 2379
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: etcd
      ports:
        - port: 2380
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: etcd
      ports:
        - port: 2380
    # DNS, whose location varies between clusters.
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
---
# Extends the `locklab` policy.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: locklab-servers
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: locklab
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: redis
      ports:
        - port: 6379
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: etcd
      ports:
        - port: 2379
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
