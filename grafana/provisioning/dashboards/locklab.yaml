apiVersion: 1

providers:
  - name: locklab
    type: file
    folder: Locklab
    folderUid: locklab
    # Edit the files instead: changes made in the browser would be lost with the container.
    allowUiUpdates: false
    disableDeletion: true
    # An edited file shows within ten seconds, without a restart.
    updateIntervalSeconds: 10
    options:
      path: /etc/grafana/dashboards
