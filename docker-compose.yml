# Runs rackwatch, Prometheus, Alertmanager and Grafana on one Linux host:
#   docker compose up                      the demo: a simulated cluster, no configuration, no notifications
#   docker compose --profile cluster up    your cluster; needs ./rackwatch from `rackwatch init` or `rackwatch configure`
#   docker compose --profile ha up         the same with two replicas of rackwatch, Prometheus and Alertmanager
# Steps for a cluster, updates and other commands: docs/guides/deployment.md.
# All services listen on loopback only: Grafana 3000, Prometheus 9090, Alertmanager 9093, rackwatch 9947; with `ha` also 9091,
# 9095 and 9948, and 9094 and 9096 between the Alertmanagers. They use the host network, so the files in alerts/ work with and
# without containers.
# Secrets are files: those of rackwatch in ./rackwatch, those of Alertmanager in ./alerts. rackwatch runs as RACKWATCH_UID,
# and the other programs read their secrets through RACKWATCH_GID. Set ALERTS_FOLDER=./rackwatch/alerts to use the files from `rackwatch init`.
# With these files, all pages ask for the user rackwatch and the password in ./rackwatch/secrets/web.password. The demo has no login.
# Settings: see .env.example. Access from another machine: ssh -L 3000:127.0.0.1:3000 HOST, then http://127.0.0.1:3000.
# Docker Desktop: turn on "Enable host networking" in Settings, Resources, Network.
x-contained: &contained
  network_mode: host
  read_only: true
  restart: unless-stopped
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: [/tmp]
  # By default, Docker never deletes logs.
  logging: { driver: json-file, options: { max-size: 10m, max-file: "3" } }

x-demo: &demo
  # Since Compose 2.21, a command without --profile has the empty profile. Older releases need --profile demo.
  profiles: [demo, ""]
  # After a reboot, the demo would otherwise compete with a real installation for its ports.
  restart: "no"

x-rackwatch: &rackwatch
  <<: *contained
  build: .
  user: "${RACKWATCH_UID:-1000}:${RACKWATCH_GID:-1000}"
  mem_limit: 1g
  environment:
    TZ: ${TZ:-UTC}

x-configuration: &configuration
  type: bind
  source: ${RACKWATCH_FOLDER:-./rackwatch}
  target: /etc/rackwatch
  read_only: true
  # Fails if the folder does not exist, instead of creating an empty one.
  bind: { create_host_path: false }

# The external URLs are used for links in notifications. Set PROMETHEUS_URL and ALERTMANAGER_URL if there is a reverse
# proxy.
x-prometheus: &prometheus
  <<: *contained
  image: prom/prometheus:v3.17.0
  user: "65534:65534"
  group_add: ["${RACKWATCH_GID:-1000}"]
  mem_limit: ${PROMETHEUS_MEMORY:-2g}

x-alertmanager: &alertmanager
  <<: *contained
  image: prom/alertmanager:v0.35.1
  user: "65534:65534"
  group_add: ["${RACKWATCH_GID:-1000}"]
  mem_limit: 256m

x-grafana-settings: &grafana-settings
  GF_SERVER_HTTP_ADDR: ${GRAFANA_ADDRESS:-127.0.0.1}
  GF_SERVER_HTTP_PORT: ${GRAFANA_PORT:-3000}
  GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana/dashboards/overview.json
  # Grafana would stop its bundled Prometheus plugin to update it, fail on the read-only root, and have no data source.
  GF_PLUGINS_PREINSTALL_AUTO_UPDATE: "false"

x-grafana-logins: &grafana-logins
  type: bind
  source: ${RACKWATCH_FOLDER:-./rackwatch}/grafana
  target: /etc/grafana/logins
  read_only: true
  # `rackwatch configure` writes this folder.
  bind: { create_host_path: false }

x-grafana: &grafana
  <<: *contained
  image: grafana/grafana:13.2.4
  user: "472:0"
  mem_limit: 1g
  environment:
    <<: *grafana-settings
    GF_SECURITY_ADMIN_USER: rackwatch
    # Grafana does not start if it cannot read the file. It only creates the user once, and then stores the password itself.
    GF_SECURITY_ADMIN_PASSWORD: $$__file{/etc/grafana/logins/admin.password}
  healthcheck: { test: [CMD, wget, -q, --spider, "http://${GRAFANA_ADDRESS:-127.0.0.1}:${GRAFANA_PORT:-3000}/api/health"], start_period: 1m }

services:
  rackwatch:
    <<: *rackwatch
    profiles: [cluster, ha]
    command: [serve, --config, /etc/rackwatch/rackwatch.yaml, --listen, "127.0.0.1:9947"]
    # The second volume is for the state.
    volumes: [*configuration, "rackwatch:/var/lib/rackwatch"]

  rackwatch-b:
    <<: *rackwatch
    profiles: [ha]
    command: [serve, --config, /etc/rackwatch/rackwatch.yaml, --listen, "127.0.0.1:9948"]
    volumes: [*configuration, "rackwatch-b:/var/lib/rackwatch"]
    healthcheck: # the health check of the image uses port 9947
      test: [CMD, node, /app/dist/healthy.js, "127.0.0.1:9948"]

  rackwatch-demo:
    <<: [*demo, *rackwatch]
    command: [demo, --listen, "127.0.0.1:9947"]

  prometheus:
    <<: *prometheus
    profiles: [cluster]
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --web.config.file=/etc/prometheus/logins/prometheus-web.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=${PROMETHEUS_RETENTION:-90d}
      - --web.listen-address=127.0.0.1:9090
      - --web.external-url=${PROMETHEUS_URL:-http://127.0.0.1:9090}
      - --web.route-prefix=/
    volumes: ["${ALERTS_FOLDER:-./alerts}:/etc/prometheus:ro", "prometheus:/prometheus"]
    healthcheck:
      test: [CMD, promtool, check, healthy, "--url=http://127.0.0.1:9090", --http.config.file=/etc/prometheus/logins/prometheus-client.yml]

  # The demo has its own services and volumes, so it leaves a real installation alone even within the same project.
  prometheus-demo:
    <<: [*demo, *prometheus]
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=${PROMETHEUS_RETENTION:-90d}
      - --web.listen-address=127.0.0.1:9090
      - --web.external-url=${PROMETHEUS_URL:-http://127.0.0.1:9090}
      - --web.route-prefix=/
    volumes: ["./alerts:/etc/prometheus:ro", "prometheus-demo:/prometheus"]
    healthcheck: { test: [CMD, promtool, check, healthy, "--url=http://127.0.0.1:9090"] }

  prometheus-a:
    <<: *prometheus
    profiles: [ha]
    environment: { REPLICA: a }
    command:
      - --config.file=/etc/prometheus/prometheus-ha.yml
      - --web.config.file=/etc/prometheus/logins/prometheus-web.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=${PROMETHEUS_RETENTION:-90d}
      - --web.listen-address=127.0.0.1:9090
      - --web.external-url=${PROMETHEUS_URL:-http://127.0.0.1:9090}
      - --web.route-prefix=/
    volumes: ["${ALERTS_FOLDER:-./alerts}:/etc/prometheus:ro", "prometheus:/prometheus"]
    healthcheck:
      test: [CMD, promtool, check, healthy, "--url=http://127.0.0.1:9090", --http.config.file=/etc/prometheus/logins/prometheus-client.yml]

  prometheus-b:
    <<: *prometheus
    profiles: [ha]
    environment: { REPLICA: b }
    command:
      - --config.file=/etc/prometheus/prometheus-ha.yml
      - --web.config.file=/etc/prometheus/logins/prometheus-web.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=${PROMETHEUS_RETENTION:-90d}
      - --web.listen-address=127.0.0.1:9091
      # The URL of prometheus-a, so that both send identical alerts.
      - --web.external-url=${PROMETHEUS_URL:-http://127.0.0.1:9090}
      - --web.route-prefix=/
    volumes: ["${ALERTS_FOLDER:-./alerts}:/etc/prometheus:ro", "prometheus-b:/prometheus"]
    healthcheck:
      test: [CMD, promtool, check, healthy, "--url=http://127.0.0.1:9091", --http.config.file=/etc/prometheus/logins/prometheus-client.yml]

  alertmanager-demo:
    <<: [*demo, *alertmanager]
    command:
      - --config.file=/etc/alertmanager/alertmanager-demo.yml
      - --storage.path=/alertmanager
      - --web.listen-address=127.0.0.1:9093
      - --cluster.listen-address=
    volumes: ["./alerts:/etc/alertmanager:ro", "alertmanager-demo:/alertmanager"]
    healthcheck: { test: [CMD, amtool, "--alertmanager.url=http://127.0.0.1:9093", cluster, show] }

  alertmanager:
    <<: *alertmanager
    profiles: [cluster]
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --web.config.file=/etc/alertmanager/logins/alertmanager-web.yml
      - --storage.path=/alertmanager
      - --web.listen-address=127.0.0.1:9093
      - --web.external-url=${ALERTMANAGER_URL:-http://127.0.0.1:9093}
      - --web.route-prefix=/
      - --enable-feature=receiver-name-in-metrics
      - --cluster.listen-address=
    volumes: ["${ALERTS_FOLDER:-./alerts}:/etc/alertmanager:ro", "alertmanager:/alertmanager"]
    healthcheck:
      test: [CMD, amtool, "--alertmanager.url=http://127.0.0.1:9093", --http.config.file=/etc/alertmanager/logins/alertmanager-client.yml, cluster, show]

  alertmanager-a:
    <<: *alertmanager
    profiles: [ha]
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --web.config.file=/etc/alertmanager/logins/alertmanager-web.yml
      - --storage.path=/alertmanager
      - --web.listen-address=127.0.0.1:9093
      - --web.external-url=${ALERTMANAGER_URL:-http://127.0.0.1:9093}
      - --web.route-prefix=/
      - --enable-feature=receiver-name-in-metrics
      - --cluster.listen-address=127.0.0.1:9094
      - --cluster.peer=127.0.0.1:9096
    volumes: ["${ALERTS_FOLDER:-./alerts}:/etc/alertmanager:ro", "alertmanager:/alertmanager"]
    healthcheck:
      test: [CMD, amtool, "--alertmanager.url=http://127.0.0.1:9093", --http.config.file=/etc/alertmanager/logins/alertmanager-client.yml, cluster, show]

  alertmanager-b:
    <<: *alertmanager
    profiles: [ha]
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --web.config.file=/etc/alertmanager/logins/alertmanager-web.yml
      - --storage.path=/alertmanager
      - --web.listen-address=127.0.0.1:9095
      - --web.external-url=${ALERTMANAGER_URL:-http://127.0.0.1:9093}
      - --web.route-prefix=/
      - --enable-feature=receiver-name-in-metrics
      - --cluster.listen-address=127.0.0.1:9096
      - --cluster.peer=127.0.0.1:9094
    volumes: ["${ALERTS_FOLDER:-./alerts}:/etc/alertmanager:ro", "alertmanager-b:/alertmanager"]
    healthcheck:
      test: [CMD, amtool, "--alertmanager.url=http://127.0.0.1:9095", --http.config.file=/etc/alertmanager/logins/alertmanager-client.yml, cluster, show]

  grafana:
    <<: *grafana
    profiles: [cluster]
    group_add: ["${RACKWATCH_GID:-1000}"]
    volumes:
      - *grafana-logins
      - ./dashboards/provisioning:/etc/grafana/provisioning:ro
      - ./dashboards/provisioning/datasources-login:/etc/grafana/provisioning/datasources:ro
      - ./dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana

  grafana-demo:
    <<: [*demo, *grafana]
    environment:
      <<: *grafana-settings
      # Anonymous users of this host can view the simulated cluster, but change nothing.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
    volumes:
      - ./dashboards/provisioning:/etc/grafana/provisioning:ro
      - ./dashboards:/var/lib/grafana/dashboards:ro
      - grafana-demo:/var/lib/grafana

  grafana-ha: # has a data source for each Prometheus server
    <<: *grafana
    profiles: [ha]
    group_add: ["${RACKWATCH_GID:-1000}"]
    volumes:
      - *grafana-logins
      - ./dashboards/provisioning:/etc/grafana/provisioning:ro
      - ./dashboards/provisioning/datasources-ha:/etc/grafana/provisioning/datasources:ro
      - ./dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana

volumes:
  rackwatch:
  rackwatch-b:
  prometheus:
  prometheus-b:
  alertmanager:
  alertmanager-b:
  grafana:
  prometheus-demo:
  alertmanager-demo:
  grafana-demo:
