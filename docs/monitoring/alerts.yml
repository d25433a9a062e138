# Prometheus alert rules for Praetor. See docs/operate/monitoring/alerts.md.
#
# The rules assume one scrape job per datacenter, and agents with telemetry.disable_hostname = true.
groups:
  - name: praetor
    rules:
      # 1 for a server and 0 for a client agent. An agent that is down reports nothing, so it keeps its last value for
      # as long as it is a scrape target.
      - record: praetor:agent_is_server
        expr: >-
          clamp_max(consul_raft_last_index, 1)
          or (last_over_time(praetor:agent_is_server[1d]) and on (job, instance) up == 0)

      - alert: PraetorAgentDown
        expr: up == 0 and on (job, instance) praetor:agent_is_server
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}"
          description: Check the agent and its machine, and the token that Prometheus uses.

      - alert: PraetorServersDown
        expr: max by (job) (up and on (job, instance) praetor:agent_is_server == 1) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Prometheus cannot scrape any server of {{ $labels.job }}"
          description: Check the servers and their network, and the token that Prometheus uses.

      - alert: PraetorNoLeader
        expr: max by (job) (consul_server_isLeader) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has no leader, so writes fail"
          description: Run "praetor doctor" on a server.

      - alert: PraetorSplitCluster
        expr: max by (job) (consul_raft_clusters) > 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The servers of {{ $labels.job }} belong to {{ $value }} Raft clusters"
          description: See docs/operate/failures/split-cluster.md#servers-belong-to-different-raft-clusters.

      - alert: PraetorReplicaDiffers
        expr: max by (job, server, table) (consul_praetor_replica_differs) > 0
        labels:
          severity: critical
        annotations:
          summary: "The table {{ $labels.table }} on {{ $labels.server }} differed from other servers"
          description: Run "praetor operator raft verify" to see whether it was repaired, and see docs/operate/maintenance/replica-check.md#when-a-server-differs.

      - alert: PraetorDiskStalled
        expr: consul_praetor_storage_stalled == 1
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.instance }} has stalled"
          description: See docs/operate/failures/disks.md#a-disk-hangs.

      - alert: PraetorDataDamaged
        expr: consul_praetor_storage_damaged == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot repair its Raft data"
          description: Start the other servers. If they are gone for good, see docs/operate/failures/damaged-files.md#when-there-is-no-quorum-to-repair-from.

      - alert: PraetorDataSetAside
        expr: consul_praetor_storage_catching_up + consul_praetor_storage_set_aside > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has set damaged Raft data aside"
          description: Check its disk. After the repair, run praetor operator raft repair -delete-set-aside on its data directory.

      - alert: PraetorRaftSnapshotFailing
        expr: consul_praetor_storage_snapshot_failing == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot save Raft snapshots"
          description: Run "praetor doctor" for the reason, which is usually a lack of disk space.

      - alert: PraetorServerUnhealthy
        expr: max by (job) (consul_autopilot_healthy and on (job, instance) consul_server_isLeader == 1) == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "A server of {{ $labels.job }} is unhealthy"
          description: Run "praetor operator autopilot state" to find it.

      # Remove this rule if you run a single server on purpose.
      - alert: PraetorNoFailureTolerance
        expr: max by (job) (consul_autopilot_failure_tolerance and on (job, instance) consul_server_isLeader == 1) == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} loses quorum if one more voter fails"
          description: Start or replace the failed servers.

      - alert: PraetorStoreFilling
        expr: max by (job) (consul_state_size_bytes / consul_state_quota_bytes) > 0.75
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The state of {{ $labels.job }} uses more than 75% of its quota"
          description: Delete data or raise the heap of the servers. See docs/operate/maintenance/quota.md.

      - alert: PraetorStoreFull
        expr: max by (job) (consul_state_size_bytes / consul_state_quota_bytes) > 0.98
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The state store of {{ $labels.job }} is full, so writes that add data fail"
          description: Delete data or raise the heap of the servers. See docs/operate/maintenance/quota.md.

      - alert: PraetorFrequentElections
        expr: sum by (job) (increase(consul_raft_state_candidate[1h])) > 5
        labels:
          severity: warning
        annotations:
          summary: "The servers of {{ $labels.job }} started more than five elections in an hour"
          description: Look for machine pauses and packet loss, or raise performance.raft_multiplier.

      - alert: PraetorSlowFollowers
        expr: consul_raft_leader_lastContact{quantile="0.99"} > 200
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The leader {{ $labels.instance }} goes more than 200 ms without contact with a follower"
          description: Check the network and the disks of the servers.

      - alert: PraetorSlowCommits
        expr: consul_raft_commitTime{quantile="0.99"} > 100
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Commits on {{ $labels.instance }} take more than 100 ms"
          description: Check the disks of the servers.

      # Agents without a certificate file report 0. Consul's metric, the fallback, also covers short-lived certificates.
      - alert: PraetorCertificateExpiring
        expr: ((consul_praetor_tls_file_expiry or consul_agent_tls_cert_expiry) != 0) < 30 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.instance }}, or its CA, has less than 30 days left"
          description: Run "praetor doctor" on that agent for the file and the fix.

      - alert: PraetorMeshRootExpiring
        expr: (consul_mesh_active_root_ca_expiry != 0) < 30 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The service mesh root certificate of {{ $labels.job }} has less than 30 days left"
          description: See docs/mesh/certificates.md#rotate-the-root.

      - alert: PraetorDatacenterUnreachable
        expr: max by (job, datacenter) (consul_praetor_federation_servers) == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} reaches no server of {{ $labels.datacenter }}"
          description: Run "praetor doctor" in both datacenters, and see docs/operate/failures/unreachable-datacenter.md.

      - alert: PraetorReplicationStopped
        expr: max by (job, kind) (consul_praetor_replication_failing) == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has stopped replicating {{ $labels.kind }}"
          description: Revocations in the primary datacenter may not apply. Run "praetor doctor" for the error.

      - alert: PraetorPeeringBroken
        expr: max by (job, peer_name) (consul_praetor_peering_broken) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} gets no updates from its peer {{ $labels.peer_name }}"
          description: Run "praetor doctor" in both clusters.

      - alert: PraetorMeshCaFailing
        expr: max by (job) (consul_praetor_mesh_ca_failing) == 1
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "The service mesh CA of {{ $labels.job }} cannot get or renew its signing certificate"
          description: Run "praetor doctor" for the error and the time that is left.

      - alert: PraetorLeafRenewalFailing
        expr: max by (job, instance, kind, service) (consul_leaf_certs_cert_renewal_failure) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot renew the certificate of the {{ $labels.kind }} {{ $labels.service }}"
          description: The agent's log has the error.

      - alert: PraetorGatewayCertificateExpiring
        expr: min by (job) (consul_praetor_mesh_inline_certificate_expiry) < 30 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "An inline-certificate entry of {{ $labels.job }} has less than 30 days left"
          description: Run "praetor doctor" for its name, and replace or delete it.

      - alert: PraetorAgentTokenExpiring
        expr: consul_praetor_agent_token_expiry < 4 * 3600
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.kind }} token of {{ $labels.instance }} is rejected, or has less than four hours left"
          description: Replace it with "praetor acl set-agent-token".

      - alert: PraetorProxyDenied
        expr: consul_xds_server_denied > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} rejects the token of a proxy, which keeps its old intentions and certificate"
          description: Run "praetor connect proxies" on that agent, and restart the proxy with a valid token.

      - alert: PraetorLongGcPause
        expr: consul_runtime_max_gc_pause_ns > 300e6
        labels:
          severity: warning
        annotations:
          summary: "Garbage collection paused {{ $labels.instance }} for more than 300 ms"
          description: On a server, long pauses cause leader elections. Run "praetor doctor".

      # Denied and invalid requests do not count.
      - alert: PraetorClientRpcFailing
        expr: rate(consul_client_rpc_failed[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "RPCs from {{ $labels.instance }} keep finding no server or no leader"
          description: Run "praetor doctor" on that agent.

      - alert: PraetorDnsUsesLastResults
        expr: rate(consul_dns_outage_reads[2m]) > 0
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "DNS on {{ $labels.instance }} reaches no server, so its results may list failed instances"
          description: Run "praetor doctor" on that agent, and do not restart it. See docs/operate/failures/dns-outage.md.

      - alert: PraetorRegistrationBlocked
        expr: >-
          increase(consul_acl_blocked_node_registration[10m]) > 0
          or increase(consul_acl_blocked_service_registration[10m]) > 0
          or increase(consul_acl_blocked_check_registration[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "ACLs block a registration on {{ $labels.instance }}"
          description: The agent's log names the registration that needs a token.

      # The next three rules need service:read for Prometheus's token. They drop the label "instance", so that an election
      # does not restart them. A service whose last instance has deregistered reports zeros for an hour.
      - alert: PraetorNoHealthyInstance
        expr: max by (job, service) (consul_praetor_service_instances{status="passing"}) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The service {{ $labels.service }} has no passing instance in {{ $labels.job }}"
          description: Check its instances in the web UI. If it was removed on purpose, the alert ends within an hour.

      - alert: PraetorConfigRejected
        expr: max by (job, service) (consul_praetor_service_config_rejected) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Instances of {{ $labels.service }} reject their configuration, and may fail at their next restart"
          description: Run "praetor kv status" for the reason, and correct the change or roll it back.

      - alert: PraetorTwoPrimaries
        expr: max by (job, service) (consul_praetor_service_extra_primaries) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "A database of {{ $labels.service }} accepts writes, but is not the listed primary"
          description: Run "praetor status {{ $labels.service }}" to find it. Stop it, and rebuild it as a replica.

      - alert: PraetorFileDescriptorsLow
        expr: process_open_fds / process_max_fds > 0.8 and on (job, instance) consul_runtime_alloc_bytes
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses more than 80% of its file descriptors"
          description: Look for clients that leak connections, or raise the limit.
