apiVersion: 1

datasources:
  - name: Prometheus
    # Fixed, so that links into Grafana and alerts survive a new container.
    uid: locklab-prometheus
    type: prometheus
    access: proxy
    url: http://prometheus:9090
    isDefault: true
    editable: false
    jsonData:
      # Must equal scrape_interval in prometheus.yml. $__rate_interval is at least four times this value. A
      # larger value hides bursts, and a smaller one leaves gaps in every rate.
      timeInterval: 1s
      # Some queries exceed the URL length limit of proxies.
      httpMethod: POST
      prometheusType: Prometheus
