# What `make dashboards` changes in docker-compose.yml: Prometheus scrapes the Locklab on this machine.
services:
  prometheus:
    volumes:
      - ./target/dashboards/prometheus.yml:/etc/prometheus/prometheus.yml:ro,z
    labels:
      # Compose restarts a container for a new label, but not for a changed file.
      locklab.config: ${LOCKLAB_SCRAPE_CHECKSUM:-}
