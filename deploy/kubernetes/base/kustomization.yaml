# One Locklab instance with an embedded Redis:
#
#   kubectl apply -k deploy/kubernetes/base
#
# docs/running.md explains how to load the image into kind. For another cluster, push the image to your
# registry, and run this command here:
#
#   kustomize edit set image locklab=registry.example.com/locklab:0.2.0
#
# To protect /reset and fault injection, create a Secret named `locklab-admin` with the key ADMIN_TOKEN.
# For an ingress, add a policy like ../monitoring/network-policy.yaml, and add your host name to
# LOCKLAB_ALLOWED_HOSTS in deployment.yaml.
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
