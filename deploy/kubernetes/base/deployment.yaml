apiVersion: apps/v1
kind: Deployment
metadata:
  name: locklab
  labels:
    app.kubernetes.io/name: locklab
spec:
  # One pod, because each has its own embedded Redis, and so its own stock. For the same reason, the old pod
  # stops before the new one starts.
  replicas: 1
  strategy:
    type: Recreate
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: locklab
  template:
    metadata:
      labels:
        app.kubernetes.io/name: locklab
    spec:
      automountServiceAccountToken: false
      # Otherwise, Kubernetes adds variables such as LOCKLAB_PORT, which look like settings.
      enableServiceLinks: false
      # Makes PID 1 a process that reaps orphans. Races that kill an instance leave some behind.
      shareProcessNamespace: true
      # Longer than LOCKLAB_DRAIN_DELAY, LOCKLAB_DRAIN_TIMEOUT (10 s) and the shutdown of the embedded Redis (5
      # s) together, so that in-flight purchases finish and release their leases.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: locklab
          image: locklab
          ports:
            - name: http
              containerPort: 8080
          env:
            # The host names that pods in this namespace and alert links use. IP addresses and localhost are
            # always allowed. Other names are rejected, to prevent DNS rebinding.
            - name: LOCKLAB_ALLOWED_HOSTS
              value: locklab,locklab.locklab.svc
            # Unset, unless this Secret exists.
            - name: LOCKLAB_ADMIN_TOKEN
              valueFrom:
                secretKeyRef:
                  name: locklab-admin
                  key: ADMIN_TOKEN
                  optional: true
            # A Service keeps routing requests to a terminating pod for a moment.
            - name: LOCKLAB_DRAIN_DELAY
              value: 5s
            - name: LOCKLAB_LOG_FORMAT
              value: json
          # Locklab responds only once the embedded Redis is up, which may take a minute on a busy node.
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 1
            failureThreshold: 90
          # Returns 503 while Redis is down or the instance drains.
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
            timeoutSeconds: 2
          # Checks no backend, because a restart would not fix one. An overloaded instance may respond slowly.
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 500m
              memory: 256Mi
            # Includes up to 512 MB for the embedded Redis. There is no CPU limit, because throttling pauses
            # processes, and a paused holder loses its lock.
            limits:
              memory: 1280Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        # The socket and log of the embedded Redis.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
