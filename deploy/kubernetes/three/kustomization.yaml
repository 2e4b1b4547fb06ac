# Three Locklab instances that share one Redis and an etcd cluster, with monitoring:
#
#   kubectl apply -k deploy/kubernetes/three
#
# The cluster needs a default StorageClass. Without one, the etcd pods stay Pending. Redis loses its data
# with its pod, so reset the products afterwards. ../monitoring/kustomization.yaml explains the monitoring.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: locklab
labels:
  - pairs:
      app.kubernetes.io/part-of: locklab
    includeTemplates: true
resources:
  - ../base
  - availability.yaml
  - redis.yaml
  - etcd.yaml
  - network-policies.yaml
# Requires the Prometheus Operator.
components:
  - ../monitoring
patches:
  - path: locklab.yaml
  - path: autoscaler.yaml
