# Recommended values for Consul's Helm chart: three servers with TLS, gossip encryption and ACLs.
# See docs/operate/setup/kubernetes.md#install-with-the-helm-chart.
global:
  name: consul
  # Replace this with the image in your registry.
  image: localhost/praetor:0.10.0
  gossipEncryption: {autoGenerate: true}
  tls: {enabled: true, enableAutoEncrypt: true}
  acls:
    manageSystemACLs: true
    # From chart 2.1, these also apply to a hook that runs a command from Praetor's image.
    resources:
      requests: {cpu: 50m, memory: 128Mi}
      limits: {cpu: null, memory: 128Mi}

# The heap is sized from the memory limit. `cpu: null` removes the chart's CPU limit, which slows down the JVM's startup.
server:
  replicas: 3
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {cpu: null, memory: 1Gi}
  # Applies if you set server.snapshotAgent.enabled. That sidecar also needs a destination, or it saves nothing.
  # See docs/operate/setup/kubernetes.md#backups.
  snapshotAgent:
    resources:
      requests: {cpu: 50m, memory: 256Mi}
      limits: {cpu: null, memory: 256Mi}

# Applies if you set client.enabled. The service mesh does not need client agents.
client:
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {cpu: null, memory: 256Mi}
