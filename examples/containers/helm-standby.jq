# Turns the server StatefulSet of Consul's Helm chart into temporary Praetor standbys.
# See docs/migrate/kubernetes.md#without-an-outage.
# The pods keep the chart's labels, so that its Services select them, and share its ConfigMaps and Secrets.
{apiVersion, kind, metadata: {name: "praetor-standby", namespace: .metadata.namespace}, spec}
| .spec.selector.matchLabels.migration = "standby"
| .spec.template.metadata.labels.migration = "standby"
| (.spec.template.spec.containers[] | select(.name == "consul")) |= (
    .image = $image
    | .resources = {requests: {cpu: "500m", memory: "1Gi"}, limits: {memory: "1Gi"}}
    | .command[-1] |= sub("consul agent "; "consul agent -hcl='migration { from_consul = true }' ")
  )
| if tostring | contains("from_consul") then . else error("the StatefulSet has no \"consul agent\" command") end
