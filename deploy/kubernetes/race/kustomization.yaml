# 50 k6 VUs race for one unit on the Locklab in the cluster. Requires the k6 Operator:
#
#   kubectl apply -k deploy/kubernetes/race
#   kubectl -n locklab wait testrun/race --for=jsonpath='{.status.stage}'=finished --timeout=5m
#   kubectl -n locklab logs -l k6_cr=race,runner=true --tail=-1
#   kubectl delete -k deploy/kubernetes/race         # before the next race
#
# To split a race across runners, apply one TestRun each for setup.js, oversell-test.js and verdict.js, in that
# order. Give all the same PRODUCT and RUN_ID, both new for each race, and raise `parallelism` only for
# oversell-test.js. Runners start a few tenths of a second apart, so set DELAY=500ms to make their purchases overlap.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: locklab
resources:
  - ../../../load-tests
  - test-run.yaml
