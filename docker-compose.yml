# Locklab, its backends, Prometheus and Grafana. All ports are published on 127.0.0.1 only.
# Requires Compose 2.20.2 or later, and BuildKit:
#
#   docker compose up --build --wait
#
#   http://127.0.0.1:8080  Locklab      http://127.0.0.1:3000  Grafana, with the overview dashboard
#   http://127.0.0.1:9090  Prometheus
#
#   docker compose run --rm k6 run oversell-test.js     runs a load test: see load-tests/README.md
#
# The profile selects the backends. `.env` sets the default. Export another, so that `run` and `down` also use it:
#
#   export COMPOSE_PROFILES=all        Redis, five Redlock nodes, etcd, ZooKeeper, PostgreSQL, MySQL
#   export COMPOSE_PROFILES=minimal    one Redis
#   export COMPOSE_PROFILES=failover   a Redis with two replicas and three Sentinels
#   export COMPOSE_PROFILES=cluster    a Redis Cluster: three primaries with one replica each
#
# Redlock nodes grant no locks in their first 10 s. The comment on the ports of `app` shows how to start
# several instances, and prometheus.yml how to scrape them all.
#
# `docker compose --profile '*' down --volumes` removes the containers and data of all profiles.

# Least privilege for every service. A service that needs more overrides these settings.
x-hardened: &hardened
  # Reaps orphaned processes and forwards signals, which a server running as PID 1 may not do.
  init: true
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # Stops fork bombs. The limit is high because threads count too: ZooKeeper starts two per CPU, and a Go
  # process may start one per CPU.
  pids_limit: 4096

# For services that mount files of this checkout, which may be readable only by their owner (umask 077). They
# run as root, with only the capability to bypass file permissions. Under SELinux, the option `z` of each mount
# relabels its files, so that containers may read them.
x-reader: &reader
  <<: *hardened
  user: "0:0"
  cap_add: [DAC_OVERRIDE]

# Docker passes the proxy of its client's configuration to every container. etcd, Grafana and k6 would use it
# to reach the other services.
x-no-proxy: &no-proxy
  NO_PROXY: app,prometheus,etcd-1,etcd-2,etcd-3,host.docker.internal,${NO_PROXY:-}
  no_proxy: app,prometheus,etcd-1,etcd-2,etcd-3,host.docker.internal,${no_proxy:-}

x-app: &app
  <<: *hardened
  build:
    context: .
    args:
      LOCKLAB_REVISION: ${LOCKLAB_REVISION:-unknown}
      # For the fully optimized build, which takes much longer: LOCKLAB_BUILD=dist
      LOCKLAB_BUILD: ${LOCKLAB_BUILD:-quick}
  image: locklab:local
  ports:
    # Each container needs its own port. To run three instances, under which `mutex` oversells:
    # LOCKLAB_PORT=8080-8089 docker compose up --scale app=3
    # The default is not a range, because Docker would pick the next port at each start. To scrape all three
    # instances, see prometheus.yml.
    - "127.0.0.1:${LOCKLAB_PORT:-8080}:8080"
  # Prometheus and k6 use this name in every profile.
  networks:
    default:
      aliases: [app]
  healthcheck:
    test: [CMD, locklab, healthcheck]
    interval: 5s
    timeout: 3s
    retries: 3
    start_period: 10s
  # Longer than the drain, so that in-flight purchases finish and release their leases.
  stop_grace_period: 20s
  tmpfs:
    - /tmp:mode=1777,size=64m
  mem_limit: 512m
  # Each client connection takes a file descriptor, and k6 opens more than recent Docker's default of 1024. Not
  # higher, because rootless Docker cannot exceed its own limit.
  ulimits:
    nofile: ${LOCKLAB_NOFILE:-16384}

x-app-environment: &app-environment
  # The host name that Prometheus and k6 use. Other names are rejected, to prevent DNS rebinding.
  LOCKLAB_ALLOWED_HOSTS: app
  # Unset, unless it is exported in the shell that runs `docker compose`.
  LOCKLAB_ADMIN_TOKEN: ${LOCKLAB_ADMIN_TOKEN:-}
  # Settings used in docs/experiments.md, docs/alerts.md and docs/latency.md. An empty value means the default.
  LOCKLAB_LATENCY: ${LOCKLAB_LATENCY:-}
  LOCKLAB_MAX_IN_FLIGHT: ${LOCKLAB_MAX_IN_FLIGHT:-}
  LOCKLAB_QUEUE_MAX: ${LOCKLAB_QUEUE_MAX:-}
  LOCKLAB_REDIS_MODE: ${LOCKLAB_REDIS_MODE:-}
  LOCKLAB_REDIS_POOL_SIZE: ${LOCKLAB_REDIS_POOL_SIZE:-}
  LOCKLAB_REDIS_REPLICAS_ACKED: ${LOCKLAB_REDIS_REPLICAS_ACKED:-}

x-redis: &redis
  <<: *hardened
  image: redis:8.10.2-alpine
  # The image's own redis user.
  user: "999:1000"
  # Bypasses the image's entrypoint, which loads unused modules. Persistence is off, because it would add disk
  # latency to measurements and restore locks released since the snapshot. noeviction keeps held locks from
  # being evicted. Protected mode is off, because there is no password and the port is not published.
  entrypoint:
    - redis-server
    - --save
    - ""
    - --appendonly
    - "no"
    - --maxmemory-policy
    - noeviction
    - --protected-mode
    - "no"
  command: [--maxmemory, 256mb]
  healthcheck:
    # -e: fail on an error reply.
    test: [CMD, redis-cli, -e, ping]
    interval: 2s
    timeout: 2s
    retries: 5
  # Replicas and Sentinels write here. Podman cannot give a tmpfs an owner, and runc before 1.1.8 gives it the
  # mode of the image's directory, so only /tmp is writable everywhere.
  working_dir: /tmp
  tmpfs:
    - /tmp:mode=1777,size=16m
    # The image declares a volume here. A tmpfs keeps each `up` from leaving an anonymous volume behind.
    - /data:size=1m
  # maxmemory covers only the data, not buffers and fragmentation.
  mem_limit: 384m

# One independent Redlock node.
x-node: &node
  <<: *redis
  profiles: [all]
  command: [--maxmemory, 32mb]
  mem_limit: 64m

# A Sentinel of the `failover` profile. When the primary is unreachable for two seconds, a quorum of two
# promotes a replica. Try `docker compose kill redis-1`. `docker compose start redis-1` brings it back as a
# replica.
x-sentinel: &sentinel
  <<: *redis
  profiles: [failover]
  networks: [failover]
  # Sentinel rewrites its configuration file, so the file must be writable.
  entrypoint: [sh, -euc]
  command:
    - |
      cat >/tmp/sentinel.conf <<end
      dir /tmp
      sentinel monitor locklab 198.18.71.11 6379 2
      sentinel down-after-milliseconds locklab 2000
      sentinel failover-timeout locklab 10000
      end
      exec redis-server /tmp/sentinel.conf --sentinel --protected-mode no
  depends_on:
    redis-1:
      condition: service_healthy
    redis-2:
      condition: service_healthy
    redis-3:
      condition: service_healthy
  healthcheck:
    # Fails until this Sentinel knows enough others to run a failover.
    test: [CMD, redis-cli, -e, -p, "26379", sentinel, ckquorum, locklab]
    interval: 2s
    timeout: 2s
    retries: 15
  mem_limit: 64m

# A Redis Cluster node of the `cluster` profile. When a primary is unreachable for five seconds, its replica is
# promoted. Try `docker compose kill cluster-1`. `docker compose start cluster-1` brings it back as a replica.
x-cluster: &cluster
  <<: *redis
  profiles: [cluster]
  command:
    - --maxmemory
    - 64mb
    - --dir
    - /data
    - --cluster-enabled
    - "yes"
    - --cluster-node-timeout
    - "5000"
    # Keep serving the other slots while one primary is down.
    - --cluster-require-full-coverage
    - "no"
  # Each node keeps its cluster state in a volume instead, so that it rejoins after a restart.
  tmpfs: []
  mem_limit: 128m

# An etcd member. Each service sets its own name and URLs.
x-member: &member
  <<: *hardened
  profiles: [all]
  image: quay.io/coreos/etcd:v3.6.16
  environment: &member-environment
    <<: *no-proxy
    ETCD_DATA_DIR: /data/etcd
    # Every purchase leaves two obsolete revisions.
    ETCD_AUTO_COMPACTION_MODE: periodic
    ETCD_AUTO_COMPACTION_RETENTION: 1m
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_INITIAL_CLUSTER: "etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380"
    ETCD_LOG_LEVEL: warn
  healthcheck:
    # Passes only if the member has a quorum.
    test: [CMD, etcdctl, endpoint, health]
    interval: 2s
    timeout: 2s
    retries: 15
  mem_limit: 256m

services:
  app:
    <<: *app
    profiles: [all]
    environment:
      <<: *app-environment
      REDIS_URL: redis://redis:6379
      ETCD_ENDPOINTS: "http://etcd-1:2379,http://etcd-2:2379,http://etcd-3:2379"
      ZOOKEEPER_HOSTS: zookeeper:2181
      POSTGRES_URL: postgres://postgres@postgres/locklab
      # TLS is off, as it is for PostgreSQL, so that the two are comparable.
      MYSQL_URL: mysql://root@mysql/locklab?ssl-mode=DISABLED
      REDLOCK_URLS: "redis://redlock-1,redis://redlock-2,redis://redlock-3,redis://redlock-4,redis://redlock-5"
      # A restarted node has lost its locks, and votes only after this delay, which also caps the TTL of
      # `redlock`. It is short, to avoid waiting a minute at startup.
      LOCKLAB_REDLOCK_RESTART_DELAY: 10s
    # Wait for every backend, so that all strategies are available as soon as Locklab is healthy.
    depends_on:
      redis: &healthy
        condition: service_healthy
      redlock-1: *healthy
      redlock-2: *healthy
      redlock-3: *healthy
      redlock-4: *healthy
      redlock-5: *healthy
      etcd-1: *healthy
      etcd-2: *healthy
      etcd-3: *healthy
      zookeeper: *healthy
      postgres: *healthy
      mysql: *healthy

  app-minimal:
    <<: *app
    profiles: [minimal]
    environment:
      <<: *app-environment
      REDIS_URL: redis://redis:6379
    depends_on:
      redis: *healthy

  app-failover:
    <<: *app
    profiles: [failover]
    environment:
      <<: *app-environment
      REDIS_URL: "redis+sentinel://sentinel-1:26379,sentinel-2:26379,sentinel-3:26379/locklab"
    networks:
      default:
        aliases: [app]
      failover: {}
    depends_on:
      sentinel-1: *healthy
      sentinel-2: *healthy
      sentinel-3: *healthy

  app-cluster:
    <<: *app
    profiles: [cluster]
    environment:
      <<: *app-environment
      REDIS_URL: "redis+cluster://cluster-1,cluster-2,cluster-3,cluster-4,cluster-5,cluster-6"
    networks:
      default:
        aliases: [app]
      failover: {}
    depends_on:
      cluster-1: *healthy
      cluster-2: *healthy
      cluster-3: *healthy
      cluster-4: *healthy
      cluster-5: *healthy
      cluster-6: *healthy
      # `docker compose up --wait` fails when a container exits, unless a service depends on its completion.
      cluster-create:
        condition: service_completed_successfully

  redis:
    <<: *redis
    profiles: [all, minimal]

  # The first primary, and its replicas.
  redis-1:
    <<: *redis
    profiles: [failover]
    networks:
      failover:
        ipv4_address: 198.18.71.11
  redis-2: &replica
    <<: *redis
    profiles: [failover]
    command: [--maxmemory, 256mb, --replicaof, 198.18.71.11 6379]
    networks:
      failover:
        ipv4_address: 198.18.71.12
    depends_on:
      redis-1: *healthy
  redis-3:
    <<: *replica
    networks:
      failover:
        ipv4_address: 198.18.71.13

  sentinel-1: *sentinel
  sentinel-2: *sentinel
  sentinel-3: *sentinel

  # The first three become primaries.
  cluster-1:
    <<: *cluster
    networks:
      failover:
        ipv4_address: 198.18.71.21
    volumes:
      - cluster-1-data:/data
  cluster-2:
    <<: *cluster
    networks:
      failover:
        ipv4_address: 198.18.71.22
    volumes:
      - cluster-2-data:/data
  cluster-3:
    <<: *cluster
    networks:
      failover:
        ipv4_address: 198.18.71.23
    volumes:
      - cluster-3-data:/data
  cluster-4:
    <<: *cluster
    networks:
      failover:
        ipv4_address: 198.18.71.24
    volumes:
      - cluster-4-data:/data
  cluster-5:
    <<: *cluster
    networks:
      failover:
        ipv4_address: 198.18.71.25
    volumes:
      - cluster-5-data:/data
  cluster-6:
    <<: *cluster
    networks:
      failover:
        ipv4_address: 198.18.71.26
    volumes:
      - cluster-6-data:/data

  # Creates the cluster and exits. It does nothing if the cluster already exists.
  cluster-create:
    <<: *redis
    profiles: [cluster]
    networks: [failover]
    entrypoint: [sh, -euc]
    command:
      - |
        redis-cli -h 198.18.71.21 cluster info | grep -q cluster_slots_assigned:16384 ||
          exec redis-cli --cluster create \
            198.18.71.21:6379 198.18.71.22:6379 198.18.71.23:6379 \
            198.18.71.24:6379 198.18.71.25:6379 198.18.71.26:6379 \
            --cluster-replicas 1 --cluster-yes
    healthcheck:
      disable: true
    depends_on:
      cluster-1: *healthy
      cluster-2: *healthy
      cluster-3: *healthy
      cluster-4: *healthy
      cluster-5: *healthy
      cluster-6: *healthy
    mem_limit: 64m

  redlock-1: *node
  redlock-2: *node
  redlock-3: *node
  redlock-4: *node
  redlock-5: *node

  etcd-1:
    <<: *member
    environment:
      <<: *member-environment
      ETCD_NAME: etcd-1
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd-1:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd-1:2380
    volumes:
      - etcd-1-data:/data
  etcd-2:
    <<: *member
    environment:
      <<: *member-environment
      ETCD_NAME: etcd-2
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd-2:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd-2:2380
    volumes:
      - etcd-2-data:/data
  etcd-3:
    <<: *member
    environment:
      <<: *member-environment
      ETCD_NAME: etcd-3
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd-3:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd-3:2380
    volumes:
      - etcd-3-data:/data

  # A single server. It demonstrates the lock, but not quorum loss: use etcd for that.
  zookeeper:
    <<: *reader
    profiles: [all]
    image: zookeeper:3.8.6
    # Bypasses the image's entrypoint, which switches to a user that cannot read the configuration.
    entrypoint: [zkServer.sh, start-foreground]
    environment:
      JVMFLAGS: -Xmx128m
    healthcheck:
      # `zkServer.sh status` checks the same, but starts a JVM each time, which takes CPU from the measurements.
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/2181 && echo srvr >&3 && grep ^Mode: <&3"]
      interval: 5s
      timeout: 5s
      retries: 6
      start_period: 20s
    volumes:
      - ./zookeeper.cfg:/conf/zoo.cfg:ro,z
      - zookeeper-data:/data
      - zookeeper-log:/datalog
    # The image declares a volume here.
    tmpfs:
      - /logs:mode=0700,size=16m
    mem_limit: 512m

  # No password, because the port is not published. Durability settings are the defaults, so commit latency is
  # realistic.
  postgres:
    <<: *hardened
    profiles: [all]
    image: postgres:18.6-alpine
    # The image's own user, as for Redis.
    user: "70:70"
    command: [postgres, -c, max_connections=500]
    environment:
      POSTGRES_HOST_AUTH_METHOD: trust
      POSTGRES_DB: locklab
    healthcheck:
      # Over TCP, because a temporary server listens on the Unix socket while the image creates the database.
      test: [CMD, pg_isready, -q, -h, 127.0.0.1, -U, postgres, -d, locklab]
      interval: 2s
      timeout: 2s
      retries: 15
      start_period: 60s
    volumes:
      # Since PostgreSQL 18, this holds one directory per major version.
      - postgres-18-data:/var/lib/postgresql
    tmpfs:
      - /var/run/postgresql:mode=1777,size=1m
      - /tmp:mode=1777,size=64m
    mem_limit: 512m

  # Set up like PostgreSQL. The image requires an explicit opt-in to an empty password.
  mysql:
    <<: *hardened
    profiles: [all]
    image: mysql:8.4.11
    user: "999:999"
    command:
      - mysqld
      - --max-connections=500
      - --skip-name-resolve
      - --skip-log-bin
      - --mysqlx=OFF
      - --performance-schema=OFF
      - --innodb-buffer-pool-size=64M
      - --character-set-server=utf8mb4
      - --collation-server=utf8mb4_bin
    environment:
      MYSQL_ALLOW_EMPTY_PASSWORD: "true"
      MYSQL_DATABASE: locklab
      MYSQL_INITDB_SKIP_TZINFO: "true"
    healthcheck:
      test: [CMD, mysqladmin, ping, -h, 127.0.0.1, --silent]
      interval: 2s
      timeout: 2s
      retries: 15
      # With a new volume, MySQL starts twice, which takes a minute on a slow disk.
      start_period: 120s
    volumes:
      - mysql-data:/var/lib/mysql
    tmpfs:
      - /var/run/mysqld:mode=1777,size=1m
      - /tmp:mode=1777,size=64m
    mem_limit: 768m

  prometheus:
    <<: *reader
    image: prom/prometheus:v3.13.5
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=2d
      - --storage.tsdb.retention.size=2GB
      # Receives the metrics of `k6 run -o experimental-prometheus-rw`, on the loopback port below.
      - --web.enable-remote-write-receiver
    ports:
      - "127.0.0.1:9090:9090"
    # For scraping a Locklab on the host. Only Docker Desktop defines this name by default.
    extra_hosts: ["host.docker.internal:host-gateway"]
    healthcheck:
      # 127.0.0.1, because localhost may resolve to ::1, where nothing listens. BusyBox's wget ignores no_proxy,
      # so -Y turns its proxy off.
      test: [CMD, wget, -Y, "off", -q, -O, /dev/null, "http://127.0.0.1:9090/-/ready"]
      interval: 5s
      timeout: 3s
      retries: 6
      start_period: 10s
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro,z
      # prometheus.yml loads the rules from this relative path.
      - ./prometheus/rules:/etc/prometheus/prometheus/rules:ro,z
      # The last two days of metrics survive a restart.
      - prometheus-data:/prometheus
    mem_limit: 1g

  grafana:
    <<: *reader
    image: grafana/grafana:13.2.7
    environment:
      <<: *no-proxy
      # Anonymous read-only access, with login disabled, so there is no password to guess.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_AUTH_BASIC_ENABLED: "false"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_USERS_ALLOW_SIGN_UP: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/overview.json
      # No downloads or telemetry, so the stack works offline.
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
      GF_NEWS_NEWS_FEED_ENABLED: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
      # The Prometheus data source is a bundled plugin. An update would stop it, and then fail on the read-only
      # file system.
      GF_PLUGINS_PREINSTALL_AUTO_UPDATE: "false"
    ports:
      - "127.0.0.1:3000:3000"
    depends_on:
      prometheus: *healthy
    healthcheck:
      test: [CMD, wget, -Y, "off", -q, -O, /dev/null, "http://127.0.0.1:3000/api/health"]
      interval: 5s
      timeout: 3s
      retries: 12
      start_period: 20s
    volumes:
      # Mounted separately, to keep the image's other provisioning directories, which Grafana expects.
      - ./grafana/provisioning/datasources:/etc/grafana/provisioning/datasources:ro,z
      - ./grafana/provisioning/dashboards:/etc/grafana/provisioning/dashboards:ro,z
      - ./grafana/dashboards:/etc/grafana/dashboards:ro,z
    # Everything is provisioned from the files above, so Grafana's database need not persist.
    tmpfs:
      - /var/lib/grafana:mode=0770,size=128m
      - /tmp:mode=1777,size=64m
    # Each bundled data source runs as a separate process.
    mem_limit: 1g

  # Not started by `up`. Each run streams its metrics to Prometheus.
  #
  #   docker compose run --rm k6 run oversell-test.js
  #   docker compose run --rm k6 run -e LOCK=none oversell-test.js
  k6:
    <<: *reader
    profiles: [k6]
    image: grafana/k6:2.2.0
    working_dir: /load-tests
    command: [run, smoke-test.js]
    environment:
      <<: *no-proxy
      BASE_URL: http://app:8080
      # The port for links in the summary. It is passed separately because it may be a range.
      LINK_PORT: ${LOCKLAB_PORT:-8080}
      ADMIN_TOKEN: ${LOCKLAB_ADMIN_TOKEN:-}
      K6_OUT: experimental-prometheus-rw
      K6_PROMETHEUS_RW_SERVER_URL: http://prometheus:9090/api/v1/write
      # By default, k6 sends only p(99). load-tests/README.md describes the series.
      K6_PROMETHEUS_RW_TREND_STATS: p(50),p(95),p(99),min,max,avg
      # The default of five seconds is too slow for a race, which is over in two.
      K6_PROMETHEUS_RW_PUSH_INTERVAL: 1s
      # No telemetry.
      K6_NO_USAGE_REPORT: "true"
      # Go does not read `mem_limit`, and would let garbage grow beyond it.
      GOMEMLIMIT: 3GiB
    depends_on:
      # Only the active profile's Locklab starts, and it waits for its backends.
      app: &chosen
        condition: service_healthy
        required: false
      app-minimal: *chosen
      app-failover: *chosen
      app-cluster: *chosen
      prometheus: *healthy
    volumes:
      - ./load-tests:/load-tests:ro,z
    # A VU takes about 2 MiB, and the comparisons start one for each client that may wait.
    mem_limit: 4g
    # Each VU's connection takes a file descriptor.
    ulimits:
      nofile: 16384

networks:
  default: {}
  # Sentinel and Redis Cluster track nodes by IP address. Addresses must survive a restart, and a stopped
  # container's name does not resolve. This range is reserved for benchmarking, so no other network uses it.
  failover:
    ipam:
      config:
        - subnet: 198.18.71.0/24
          ip_range: 198.18.71.128/25

volumes:
  cluster-1-data: {}
  cluster-2-data: {}
  cluster-3-data: {}
  cluster-4-data: {}
  cluster-5-data: {}
  cluster-6-data: {}
  etcd-1-data: {}
  etcd-2-data: {}
  etcd-3-data: {}
  mysql-data: {}
  postgres-18-data: {}
  prometheus-data: {}
  zookeeper-data: {}
  zookeeper-log: {}
