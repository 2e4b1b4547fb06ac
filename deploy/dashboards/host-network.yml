# What `make dashboards` also changes on Linux, where only the host's network reaches its 127.0.0.1. No port
# is published there, so each server must listen on 127.0.0.1 itself.
services:
  prometheus:
    network_mode: host
    ports: !reset []
    # Compose appends the flags of docker-compose.yml.
    entrypoint: [prometheus, "--web.listen-address=127.0.0.1:9090"]

  grafana:
    network_mode: host
    ports: !reset []
    # The name in the provisioned data source.
    extra_hosts: ["prometheus:127.0.0.1"]
    environment:
      GF_SERVER_HTTP_ADDR: 127.0.0.1
