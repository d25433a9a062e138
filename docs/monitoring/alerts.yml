# Prometheus alert rules for Praetor. See docs/operate/monitoring/alerts.md.
#
# The rules assume one scrape job per datacenter. Start its name with "praetor", and no other job's, so that they also
# notice a job that has never worked.
groups:
  - name: praetor
    rules:
      # The jobs that scrape Praetor. A job is remembered for as long as it has targets.
      - record: praetor:job
        expr: >-
          group by (job) (
            up{job=~"praetor.*"} or consul_praetor_checked or (up and on (job) last_over_time(praetor:job[1d])))

      # The jobs in which a server is or knows a working leader. Only servers report consul_autopilot_healthy.
      - record: praetor:has_leader
        expr: >-
          group by (job) (
            (consul_server_isLeader == 1 or (consul_praetor_checked == 1 and on (job, instance) consul_autopilot_healthy))
            unless on (job, instance) consul_praetor_problem{check="leader",severity="critical"})

      # Gaps in the monitoring itself.

      - alert: PraetorServersDown
        expr: (last_over_time(praetor:job[1d]) unless on (job) consul_autopilot_healthy) or absent(last_over_time(praetor:job[1d]))
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'Prometheus scrapes no server of {{ or $labels.job "Praetor" }}'
          description: Check the servers and their network, and the token that Prometheus uses.

      - alert: PraetorAgentDown
        expr: up == 0 and on (job) praetor:job
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}"
          description: Check the agent and its machine, and the token that Prometheus uses.

      - alert: PraetorNotChecked
        expr: (up == 1 and on (job) praetor:job) unless on (job, instance) consul_praetor_checked == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot run all of its checks, so problems may raise no alert"
          description: Give Prometheus's token operator:read, and run "praetor status" on that agent with that token.

      - alert: PraetorLeaderNotScraped
        expr: praetor:has_leader unless on (job) consul_server_isLeader == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus does not scrape the leader of {{ $labels.job }}, which reports the health of each service"
          description: Add all servers to the scrape job.

      # The problems that "praetor doctor" and "praetor status" report. Each matches exactly one rule.

      - alert: PraetorNoLeader
        expr: group by (job) (consul_autopilot_healthy) unless on (job) praetor:has_leader
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has no working leader, so writes fail"
          description: Run "praetor doctor" on a server.

      - alert: PraetorAgentCutOff
        expr: >-
          group by (job, instance) (consul_praetor_problem{check=~"leader|membership",severity="critical"})
          and on (job) praetor:has_leader
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has lost contact with the cluster"
          description: Run "praetor doctor" on that agent before you restart it.

      - alert: PraetorFailure
        expr: >-
          count by (job, check, problem) (
            consul_praetor_problem{severity="critical",check!~"leader|membership",problem!="service-down"})
        for: 1m
        labels:
          severity: critical
        annotations: &problem
          summary: "{{ $labels.job }} has the problem {{ $labels.problem }}"
          description: >-
            Run "praetor status" for the cause, and "praetor doctor" for the fix, on
            {{ with printf "consul_praetor_problem{job=%q,problem=%q}" $labels.job $labels.problem | query -}}
            {{ . | sortByLabel "instance" | first | label "instance" }}{{ end }}. Agents that report it: {{ $value }}.

      - alert: PraetorWarning
        expr: count by (job, check, problem) (consul_praetor_problem{severity="warning",problem!="config-rejected"})
        for: 2m
        labels:
          severity: warning
        annotations: *problem

      - alert: PraetorAdvice
        expr: count by (job, check, problem) (consul_praetor_problem{severity="info"})
        for: 1h
        labels:
          severity: info
        annotations: *problem

      # Only the leader names the services. These rules drop the label "instance", so that an election does not restart them.
      # A service whose last instance has deregistered reports zeros for an hour.

      - alert: PraetorNoHealthyInstance
        expr: >-
          max by (job, service) (consul_praetor_service_instances{status="passing"}) == 0
          or on (job) group by (job) (consul_praetor_problem{problem="service-down"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ or $labels.service "A service" }} has no passing instance in {{ $labels.job }}'
          description: Run "praetor status {{ $labels.service }}". If it was removed on purpose, the alert ends within an hour.

      - alert: PraetorConfigRejected
        expr: >-
          max by (job, service) (consul_praetor_service_config_rejected) > 0
          or on (job) group by (job) (consul_praetor_problem{problem="config-rejected"})
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Instances of {{ or $labels.service "a service" }} reject their configuration, and may fail at their next restart'
          description: Run "praetor kv status" for the reason, and correct the change or roll it back.

      - alert: PraetorTwoPrimaries
        expr: max by (job, service) (consul_praetor_service_extra_primaries) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "A database of {{ $labels.service }} accepts writes, but is not the listed primary"
          description: Run "praetor status {{ $labels.service }}" to find it. Stop it, and rebuild it as a replica.

      # Conditions that only metrics show.

      - alert: PraetorSplitCluster
        expr: max by (job) (consul_raft_clusters) > 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The servers of {{ $labels.job }} belong to {{ $value }} Raft clusters"
          description: See docs/operate/failures/split-cluster.md#servers-belong-to-different-raft-clusters.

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

      - alert: PraetorFileDescriptorsLow
        expr: process_open_fds / process_max_fds > 0.8 and on (job) praetor:job
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses more than 80% of its file descriptors"
          description: Look for clients that leak connections, or raise the limit.
