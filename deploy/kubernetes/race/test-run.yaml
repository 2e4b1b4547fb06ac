apiVersion: k6.io/v1alpha1
kind: TestRun
metadata:
  name: race
spec:
  # All VUs for a product must run on one runner: see --execution-segment in load-tests/README.md.
  parallelism: 1
  # Each run generates its own `testid`. The k6 dashboard would merge the runs of a fixed one.
  script:
    # Every script in load-tests/ is available.
    localFile: /load-tests/oversell-test.js
  runner:
    image: grafana/k6:2.2.0
    # load-tests/README.md lists the variables.
    env:
      - name: BASE_URL
        value: http://locklab:8080
      # The base URL for links in the summary, as reached through `kubectl port-forward`.
      - name: LINK_URL
        value: http://127.0.0.1:8080
      - name: LOCK
        value: safe
      - name: K6_NO_USAGE_REPORT
        value: "true"
      # Go does not read the memory limit below, and would let garbage grow beyond it.
      - name: GOMEMLIMIT
        value: 3GiB
      # Add these to show the run on the k6 dashboard. The Prometheus in the `monitoring` namespace then needs
      # `enableRemoteWriteReceiver: true`.
      #
      #   - name: K6_OUT
      #     value: experimental-prometheus-rw
      #   - name: K6_PROMETHEUS_RW_SERVER_URL
      #     value: http://prometheus-operated.monitoring.svc:9090/api/v1/write
      #   - name: K6_PROMETHEUS_RW_TREND_STATS
      #     value: p(50),p(95),p(99),min,max,avg
      #   - name: K6_PROMETHEUS_RW_PUSH_INTERVAL
      #     value: 1s
    # The admin token, if one is set. Under `env`, the operator would expose it in command-line arguments.
    envFrom:
      - secretRef:
          name: locklab-admin
          optional: true
    resources:
      requests:
        cpu: 500m
        memory: 256Mi
      limits:
        # A VU takes about 2 MiB, and the comparisons start one for each client that may wait.
        memory: 4Gi
    securityContext: &pod
      runAsNonRoot: true
      runAsUser: 12345
      runAsGroup: 12345
      seccompProfile:
        type: RuntimeDefault
    containerSecurityContext: &container
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities:
        drop: [ALL]
    automountServiceAccountToken: "false"
    volumeMounts:
      - name: load-tests
        mountPath: /load-tests
      # The operator first runs k6 to archive the script there, and inspects its requirements.
      - name: tmp
        mountPath: /tmp
    volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 64Mi
      - name: load-tests
        projected:
          sources:
            - configMap:
                name: load-tests
            - configMap:
                name: load-tests-lib
                items:
                  - {key: arrivals.js, path: lib/arrivals.js}
                  - {key: capacity.js, path: lib/capacity.js}
                  - {key: client.js, path: lib/client.js}
                  - {key: comparison.js, path: lib/comparison.js}
                  - {key: config.js, path: lib/config.js}
                  - {key: endpoint-verdict.js, path: lib/endpoint-verdict.js}
                  - {key: endpoint.js, path: lib/endpoint.js}
                  - {key: exchange.js, path: lib/exchange.js}
                  - {key: facts.js, path: lib/facts.js}
                  - {key: html.js, path: lib/html.js}
                  - {key: junit.js, path: lib/junit.js}
                  - {key: metrics.js, path: lib/metrics.js}
                  - {key: parameters.js, path: lib/parameters.js}
                  - {key: placeholders.js, path: lib/placeholders.js}
                  - {key: products.js, path: lib/products.js}
                  - {key: race-load.js, path: lib/race-load.js}
                  - {key: race.js, path: lib/race.js}
                  - {key: response-bodies.js, path: lib/response-bodies.js}
                  - {key: results.js, path: lib/results.js}
                  - {key: run.js, path: lib/run.js}
                  - {key: sale-rule.js, path: lib/sale-rule.js}
                  - {key: sales-count.js, path: lib/sales-count.js}
                  - {key: schedule.js, path: lib/schedule.js}
                  - {key: shop.js, path: lib/shop.js}
                  - {key: strategies.js, path: lib/strategies.js}
                  - {key: summary.js, path: lib/summary.js}
                  - {key: text.js, path: lib/text.js}
                  - {key: users-file.js, path: lib/users-file.js}
                  - {key: variable-names.js, path: lib/variable-names.js}
                  - {key: verdicts.js, path: lib/verdicts.js}
  # The pod that starts the runners.
  starter:
    automountServiceAccountToken: "false"
    securityContext: *pod
    containerSecurityContext: *container
