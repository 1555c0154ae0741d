# Only for a Grafana without a Prometheus data source: it does not start with two defaults, or two with the same name.
# Copy to /etc/grafana/provisioning/datasources/. The fixed uid keeps links to the data source valid.
apiVersion: 1

datasources:
  - name: Prometheus
    uid: prometheus
    type: prometheus
    access: proxy
    url: http://127.0.0.1:9090
    isDefault: true
    editable: false
    jsonData:
      httpMethod: POST
      timeInterval: 15s # the scrape interval of alerts/prometheus.yml
