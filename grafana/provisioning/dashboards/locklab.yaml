apiVersion: 1

providers:
  - name: locklab
    type: file
    folder: Locklab
    folderUid: locklab
    # Edit the files instead: changes made in the browser would be lost with the container.
    allowUiUpdates: false
    disableDeletion: true
    # An edited file shows without a restart. At 10 or less, Grafana waits for file events instead of polling,
    # and a bind mount may not deliver them.
    updateIntervalSeconds: 11
    options:
      path: /etc/grafana/dashboards
