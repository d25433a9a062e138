#!/bin/bash
# Runs Nomad ($1) with nomad-consul.hcl from the current directory. The caller must hide /run and /sys/fs/cgroup.
set -eu

# The allowlists leave out the fingerprinters that call cloud metadata services, and all drivers but one. The Docker
# plugin is configured even so, and would look for containers.
export DOCKER_HOST=unix://$PWD/no-docker
cat >nomad.hcl <<HCL
data_dir             = "$PWD/nomad"
bind_addr            = "127.0.0.1"
disable_update_check = true
log_level            = "debug"
advertise {
  http = "127.0.0.1"
  rpc  = "127.0.0.1"
  serf = "127.0.0.1"
}
server {
  enabled          = true
  bootstrap_expect = 1
}
client {
  enabled           = true
  network_interface = "lo"
  cpu_total_compute = 1000
  options = {
    "driver.allowlist"      = "raw_exec"
    "fingerprint.allowlist" = "arch,consul,cpu,host,memory,network,nomad,signal,storage"
    "fingerprint.denylist"  = "env_aws,env_azure,env_digitalocean,env_gce"
  }
}
plugin "raw_exec" {
  config { enabled = true }
}
plugin "docker" {
  config { endpoint = "$DOCKER_HOST" }
}
HCL
# Without root, Nomad runs tasks without cgroups.
exec unshare --map-user=1 --map-group=1 "$1" agent -config=nomad.hcl -config=nomad-consul.hcl
