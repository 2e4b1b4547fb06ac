# One Locklab instance with an embedded Redis:
#
#   kubectl apply -k deploy/kubernetes/base
#
# docs/running.md explains how to get the image into the cluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: locklab
labels:
  - pairs:
      app.kubernetes.io/part-of: locklab
    includeTemplates: true
resources:
  - namespace.yaml
  - deployment.yaml
  - autoscaler.yaml
  - service.yaml
  - network-policy.yaml
images:
  - name: locklab
    newTag: 0.2.0
