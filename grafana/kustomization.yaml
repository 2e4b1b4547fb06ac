# Dashboards for the sidecar of Grafana's Helm chart, which finds them by label in the namespaces that it
# watches. Each has its own ConfigMap, because `kubectl apply` limits an object to 256 KiB.
#
# This file is here because kustomize cannot read files outside its directory.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
generatorOptions:
  disableNameSuffixHash: true
  labels:
    grafana_dashboard: "1"
  annotations:
    grafana_folder: Locklab
configMapGenerator:
  - name: locklab-dashboard-backends
    files: [dashboards/backends.json]
  - name: locklab-dashboard-k6
    files: [dashboards/k6.json]
  - name: locklab-dashboard-overview
    files: [dashboards/overview.json]
  - name: locklab-dashboard-strategies
    files: [dashboards/strategies.json]
