# Scrape configuration, alerts and dashboards for a cluster with the Prometheus Operator. Many installations
# select these resources by label: docs/running.md explains how to add one.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - service-monitor.yaml
  - rules.yaml
  - network-policy.yaml
  - ../../../grafana
