apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: locklab
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: locklab
  endpoints:
    - port: http
      path: /metrics
      # A race is over in a second: see prometheus.yml.
      interval: 1s
      scrapeTimeout: 1s
      relabelings:
        # Rules and dashboards aggregate "without (instance)", so no other label may differ between instances.
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
        - action: labeldrop
          regex: pod
