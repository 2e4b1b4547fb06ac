# The scripts, and what they import from lib/, for pods of k6: deploy/kubernetes/race puts them where they
# belong. Keys of a ConfigMap have no folders, so there are two.
#
# This file is here because kustomize reads no files from outside its own folder.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
generatorOptions:
  disableNameSuffixHash: true
configMapGenerator:
  - name: load-tests
    files:
      - breakpoint-test.js
      - crash-test.js
      - deadlock-test.js
      - demo.js
      - failover-test.js
      - high-load-test.js
      - latency-test.js
      - oversell-test.js
      - retry-comparison-test.js
      - setup.js
      - smoke-test.js
      - soak-test.js
      - spike-test.js
      - strategy-comparison-test.js
      - ttl-violation-test.js
      - verdict.js
      - your-endpoint-test.js
  - name: load-tests-lib
    files:
      - lib/arrivals.js
      - lib/capacity.js
      - lib/client.js
      - lib/comparison.js
      - lib/config.js
      - lib/endpoint-verdict.js
      - lib/endpoint.js
      - lib/exchange.js
      - lib/facts.js
      - lib/html.js
      - lib/junit.js
      - lib/metrics.js
      - lib/parameters.js
      - lib/placeholders.js
      - lib/products.js
      - lib/race-load.js
      - lib/race.js
      - lib/response-bodies.js
      - lib/results.js
      - lib/run.js
      - lib/sale-rule.js
      - lib/sales-count.js
      - lib/schedule.js
      - lib/shop.js
      - lib/strategies.js
      - lib/summary.js
      - lib/text.js
      - lib/users-file.js
      - lib/variable-names.js
      - lib/verdicts.js
