# Stores the stock and its locks. docker-compose.yml uses the same image and arguments, and explains them.
apiVersion: v1
kind: Service
metadata:
  name: redis
  labels:
    app.kubernetes.io/name: redis
spec:
  selector:
    app.kubernetes.io/name: redis
  ports:
    - name: redis
      port: 6379
      targetPort: redis
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis
  labels:
    app.kubernetes.io/name: redis
spec:
  # Two concurrent pods would each have their own stock.
  strategy:
    type: Recreate
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: redis
  template:
    metadata:
      labels:
        app.kubernetes.io/name: redis
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: redis
          image: redis:8.10.2-alpine
          command:
            - redis-server
            - --save
            - ""
            - --appendonly
            - "no"
            - --maxmemory-policy
            - noeviction
            - --protected-mode
            - "no"
          args: [--maxmemory, 256mb]
          ports:
            - name: redis
              containerPort: 6379
          readinessProbe:
            exec:
              # -e: fail on an error reply.
              command: [redis-cli, -e, ping]
            periodSeconds: 5
            timeoutSeconds: 2
          # Checks only that Redis accepts connections, because a restart loses the stock.
          livenessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests:
              cpu: 500m
              memory: 128Mi
            limits:
              memory: 384Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        # The working directory of Redis. Nothing is written to it.
        - name: data
          emptyDir:
            sizeLimit: 16Mi
