# Works with Prometheus 2.42 and later, including 3.x.

global:
  # A race is over in a second, and Grafana's shortest rate window is four scrapes. At the usual 15 s, that
  # minute would average a burst away, and a 30 s k6 run would leave two points. At 1 s, the window is 4 s, and
  # one local target is cheap to scrape.
  # Keep this equal to timeInterval in grafana/provisioning/datasources/prometheus.yaml.
  scrape_interval: 1s
  # Must not exceed the interval. A slower scrape sets `up` to 0.
  scrape_timeout: 1s
  evaluation_interval: 5s

# Relative to this file: the repository root, or /etc/prometheus in Compose.
rule_files:
  - prometheus/rules/*.yml

scrape_configs:
  - job_name: locklab
    # Locklab lists its scrape targets at /targets, one for each process of `--servers`. While it is down,
    # Prometheus keeps the last list.
    #
    # Scaled containers (`docker compose up --scale app=3`) share one name, so each scrape reaches an arbitrary
    # one. To scrape them all, replace `http_sd_configs` with the block below, and run
    # `docker compose restart prometheus`. A stopped container then leaves the target list, so TargetDown does
    # not fire for it.
    #
    #   dns_sd_configs:
    #     - names: [app]
    #       type: A
    #       port: 8080
    #       refresh_interval: 5s
    http_sd_configs:
      # For a Locklab on the host, `make dashboards` replaces this address with 127.0.0.1:8080, or under Docker
      # Desktop with host.docker.internal:8080. If your own Prometheus runs on the host, use localhost:8080.
      - url: http://app:8080/targets
        refresh_interval: 5s

  # Prometheus itself, to tell an idle Locklab from an overloaded Prometheus. These metrics change slowly.
  - job_name: prometheus
    scrape_interval: 15s
    scrape_timeout: 10s
    static_configs:
      - targets: [localhost:9090]
