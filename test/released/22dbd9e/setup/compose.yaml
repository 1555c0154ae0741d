# Written by `rackwatch configure` from rackwatch.yaml. If you edit this file, it is no longer updated.
services:
  rackwatch:
    network_mode: host
    read_only: true
    restart: unless-stopped
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    tmpfs:
      - /tmp
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    user: "0:0"
    mem_limit: 1g
    environment:
      - TZ=UTC
      - MALLOC_ARENA_MAX=1
    command:
      - node
      - --max-semi-space-size=8
      - --heap-growing-percent=70
      - --no-memory-reducer
      - --no-sparkplug
      - --liftoff-only
      - --invocation-count-for-maglev=1000
      - --invocation-count-for-turbofan=30000
      - --v8-pool-size=1
      - /app/dist/main.js
      - serve
      - --config
      - /etc/rackwatch/rackwatch.yaml
    volumes:
      - type: bind
        source: /opt/rackwatch
        target: /app
        read_only: true
        bind:
          create_host_path: false
      - type: bind
        source: "."
        target: /etc/rackwatch
        read_only: true
        bind:
          create_host_path: false
      - type: bind
        source: ./state
        target: /etc/rackwatch/state
        read_only: false
        bind:
          create_host_path: false
    image: node:26.15.1-slim
    healthcheck:
      test:
        - CMD
        - node
        - /app/dist/healthy.js
        - 127.0.0.1:9947
  prometheus:
    network_mode: host
    read_only: true
    restart: unless-stopped
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    tmpfs:
      - /tmp
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    image: prom/prometheus:v3.5.5
    user: 65534:65534
    mem_limit: 2g
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=90d
      - --rules.alert.for-grace-period=1m
      - --web.listen-address=127.0.0.1:9090
      - --web.external-url=http://127.0.0.1:9090
      - --web.route-prefix=/
    volumes:
      - ./alerts:/etc/prometheus:ro
      - prometheus:/prometheus
    healthcheck:
      test:
        - CMD
        - promtool
        - check
        - healthy
        - --url=http://127.0.0.1:9090
    group_add:
      - "0"
  alertmanager:
    network_mode: host
    read_only: true
    restart: unless-stopped
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    tmpfs:
      - /tmp
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    image: prom/alertmanager:v0.33.1
    user: 65534:65534
    mem_limit: 256m
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --storage.path=/alertmanager
      - --web.listen-address=127.0.0.1:9093
      - --web.external-url=http://127.0.0.1:9093
      - --web.route-prefix=/
      - --enable-feature=receiver-name-in-metrics
      - --cluster.listen-address=
    volumes:
      - ./alerts:/etc/alertmanager:ro
      - alertmanager:/alertmanager
    healthcheck:
      test:
        - CMD
        - amtool
        - --alertmanager.url=http://127.0.0.1:9093
        - cluster
        - show
    group_add:
      - "0"
  grafana:
    network_mode: host
    read_only: true
    restart: unless-stopped
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    tmpfs:
      - /tmp
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "3"
    image: grafana/grafana:13.2.3
    user: "472:0"
    mem_limit: 1g
    environment:
      GF_SERVER_HTTP_ADDR: 127.0.0.1
      GF_SERVER_HTTP_PORT: "3000"
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana/dashboards/overview.json
      GF_PLUGINS_PREINSTALL_AUTO_UPDATE: "false"
    healthcheck:
      test:
        - CMD
        - wget
        - -q
        - --spider
        - http://127.0.0.1:3000/api/health
      start_period: 1m
    volumes:
      - ./dashboards/provisioning:/etc/grafana/provisioning:ro
      - ./dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana
volumes:
  prometheus: {}
  alertmanager: {}
  grafana: {}
