# Changes to the single instance of ../base.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: locklab
spec:
  # autoscaler.yaml sets the number of pods.
  replicas: null
  # All instances share the stock, so a new pod can start before an old one stops.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    spec:
      # Spread pods across nodes and zones, where possible.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: locklab
          matchLabelKeys: [pod-template-hash]
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: locklab
          matchLabelKeys: [pod-template-hash]
      containers:
        - name: locklab
          env:
            - name: REDIS_URL
              value: redis://redis:6379
            # List every member, so that one can be down.
            - name: ETCD_ENDPOINTS
              value: http://etcd-0.etcd:2379,http://etcd-1.etcd:2379,http://etcd-2.etcd:2379
          resources:
            limits:
              memory: 512Mi
