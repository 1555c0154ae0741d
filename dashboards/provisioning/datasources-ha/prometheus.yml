# Replaces datasources/prometheus.yml if there are two Prometheus servers. Both have the same data, except for gaps
# while they were down. Select the other one if one is down.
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
      timeInterval: 15s
  - name: Prometheus (second)
    uid: prometheus-b
    type: prometheus
    access: proxy
    url: http://127.0.0.1:9091
    editable: false
    basicAuth: true
    basicAuthUser: rackwatch-metrics
    secureJsonData:
      basicAuthPassword: $__file{/etc/grafana/logins/metrics.password}
    jsonData:
      httpMethod: POST
      timeInterval: 15s
