# Written by `rackwatch configure` from rackwatch.yaml. If you edit this file, it is no longer updated.
apiVersion: 1
providers:
  - name: rackwatch
    type: file
    folder: rackwatch
    allowUiUpdates: false
    disableDeletion: true
    updateIntervalSeconds: 60
    options:
      path: /var/lib/grafana/dashboards
