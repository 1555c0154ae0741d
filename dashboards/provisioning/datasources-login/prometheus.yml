# Replaces datasources/prometheus.yml in Docker Compose, whose Prometheus requires a login.
apiVersion: 1

datasources:
  - name: Prometheus
    uid: prometheus
    type: prometheus
    access: proxy
    url: http://127.0.0.1:9090
    isDefault: true
    editable: false
    basicAuth: true
    basicAuthUser: rackwatch-metrics
    secureJsonData:
      basicAuthPassword: $__file{/etc/grafana/logins/metrics.password}
    jsonData:
      httpMethod: POST
      timeInterval: 15s # the scrape interval of alerts/prometheus.yml
