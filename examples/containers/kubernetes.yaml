# Three servers on three nodes, with TLS, gossip encryption and ACLs. Run kubernetes-secrets.sh first.
# See docs/operate/setup/kubernetes.md#install-with-the-manifest.

# Applications use this Service, at https://praetor-api:8501. It lists only the servers that know a leader.
apiVersion: v1
kind: Service
metadata: {name: praetor-api}
spec:
  selector: {app: praetor}
  ports: [{name: https, port: 8501}, {name: grpc-tls, port: 8503}]
---
apiVersion: v1
kind: Service
metadata: {name: praetor}
spec:
  clusterIP: None
  # The servers must resolve each other's names to elect a leader, and they are not ready before that.
  publishNotReadyAddresses: true
  selector: {app: praetor}
  ports: [{name: serf-lan, port: 8301}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: praetor}
data:
  server.hcl: |
    retry_join = ["praetor-0.praetor", "praetor-1.praetor", "praetor-2.praetor"]
    retry_interval = "5s"
    # Plain HTTP and DNS stay on the loopback address.
    addresses {
      https = "0.0.0.0"
      grpc_tls = "0.0.0.0"
    }
    ports {
      https = 8501
      grpc_tls = 8503
    }
    tls {
      defaults {
        ca_file = "/consul/tls/ca.crt"
        cert_file = "/consul/tls/tls.crt"
        key_file = "/consul/tls/tls.key"
        verify_outgoing = true
      }
      internal_rpc {
        verify_incoming = true
        verify_server_hostname = true
      }
    }
    # Loads a renewed certificate without a restart.
    auto_reload_config = true
    acl {
      enabled = true
      default_policy = "deny"
    }
    ui_config {
      enabled = true
    }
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
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 100
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app: praetor}}
      containers:
        - name: praetor
          image: localhost/praetor:0.10.0
          args: [agent, -server, -bootstrap-expect=3, -advertise=$(POD_IP), -config-file=/consul/keys/keys.hcl]
          env: [{name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          # The heap is sized from the memory limit. A CPU limit would slow down the JVM's startup.
          resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {memory: 1Gi}}
          # Allows half an hour to load a large snapshot. This endpoint returns 200 with or without a leader.
          startupProbe: {httpGet: &serving {path: /v1/status/leader, port: 8501, scheme: HTTPS}, failureThreshold: 180}
          livenessProbe: {httpGet: *serving, timeoutSeconds: 10, failureThreshold: 6}
          # Without a leader, the response is "" instead of "address:port".
          readinessProbe:
            exec:
              command: [sh, -c, 'wget -qO- http://127.0.0.1:8500/v1/status/leader | grep -q :']
            timeoutSeconds: 5
          volumeMounts:
            - {name: data, mountPath: /consul/data}
            - {name: config, mountPath: /consul/config}
            - {name: keys, mountPath: /consul/keys}
            - {name: tls, mountPath: /consul/tls}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: praetor}}
        - {name: keys, secret: {secretName: praetor-keys}}
        - {name: tls, secret: {secretName: praetor-tls}}
        - {name: tmp, emptyDir: {}}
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
---
# Creates the servers' agent token, unless it exists. The token can write only their own nodes.
apiVersion: batch/v1
kind: Job
metadata: {name: praetor-agent-token}
spec:
  # A Job is immutable, so a finished one would block the next image update.
  ttlSecondsAfterFinished: 0
  template:
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 100
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: praetor
          image: localhost/praetor:0.10.0
          args:
            - sh
            - -c
            - |
              until praetor acl token read -self -token-file=agent.token ||
                praetor acl token create -token-file=management.token -secret="$(cat agent.token)" -description='Server agent token' \
                  -node-identity=praetor-0:dc1 -node-identity=praetor-1:dc1 -node-identity=praetor-2:dc1
              do sleep 5; done >/dev/null
          workingDir: /consul/keys
          env:
            - {name: CONSUL_HTTP_ADDR, value: "https://praetor-api:8501"}
            - {name: CONSUL_CACERT, value: /consul/ca/ca.crt}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 256Mi}}
          volumeMounts: [{name: keys, mountPath: /consul/keys}, {name: ca, mountPath: /consul/ca}]
      volumes:
        - {name: keys, secret: {secretName: praetor-keys}}
        - {name: ca, configMap: {name: praetor-ca}}
