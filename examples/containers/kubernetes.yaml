# Three servers on three nodes, each with its own volume. Applications reach them at http://praetor-api:8500.
apiVersion: v1
kind: Service
metadata: {name: praetor-api}
spec:
  selector: {app: praetor}
  ports: [{name: http, port: 8500}]
---
apiVersion: v1
kind: Service
metadata: {name: praetor}
spec:
  clusterIP: None
  # The servers must resolve each other's names to elect a leader, and they are not ready before that.
  publishNotReadyAddresses: true
  selector: {app: praetor}
  ports: [{name: http, port: 8500}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: praetor}
spec:
  serviceName: praetor
  replicas: 3
  # A server is not ready until there is a leader, which takes all three.
  podManagementPolicy: Parallel
  # During an update, gives each server time to catch up before the next one stops.
  minReadySeconds: 10
  selector: {matchLabels: {app: praetor}}
  template:
    metadata: {labels: {app: praetor}}
    spec:
      securityContext: {runAsUser: 100, runAsGroup: 1000, fsGroup: 1000}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app: praetor}}
      containers:
        - name: praetor
          image: localhost/praetor:0.1.0-SNAPSHOT
          args:
            - agent
            - -server
            - -bootstrap-expect=3
            - -client=0.0.0.0
            - -retry-join=praetor-0.praetor
            - -retry-join=praetor-1.praetor
            - -retry-join=praetor-2.praetor
            - -retry-interval=5s
          # The heap is sized from the limit.
          resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}
          # Allows half an hour to load a large snapshot. This endpoint returns 200 with or without a leader.
          startupProbe: {httpGet: &serving {path: /v1/status/leader, port: 8500}, failureThreshold: 180}
          livenessProbe: {httpGet: *serving, timeoutSeconds: 10, failureThreshold: 6}
          # Without a leader, the response is "" instead of "address:port".
          readinessProbe:
            exec:
              command: [sh, -c, 'wget -qO- http://127.0.0.1:8500/v1/status/leader | grep -q :']
            timeoutSeconds: 5
          volumeMounts: [{name: data, mountPath: /consul/data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: praetor}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: praetor}}
