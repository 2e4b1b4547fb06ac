# Scrape configuration, alerts and dashboards for a cluster with the Prometheus Operator. Many installations
# select these resources by label: docs/running.md explains how to add one.
#
# If Prometheus runs outside the `monitoring` namespace, edit network-policy.yaml. With kube-prometheus, grant
# Prometheus access to the `locklab` namespace, import grafana/dashboards into Grafana yourself, and let the k6
# pods reach port 9090 in the NetworkPolicy of Prometheus.
#
# Alerts link to cluster-internal URLs. To use external ones, run this command before you apply:
#
#   make kubernetes-rules LOCKLAB=https://locklab.example.com GRAFANA=https://grafana.example.com
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - service-monitor.yaml
  - rules.yaml
  - network-policy.yaml
  - ../../../grafana
