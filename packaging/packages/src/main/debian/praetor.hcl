# Agent configuration. The service reads every .hcl and .json file in this directory in alphabetical order.
# Check them with `praetor validate /etc/praetor`. The production guide is /usr/share/doc/praetor/docs/operate/setup/cluster.md.
#
# As installed, this is a client agent that has not joined a cluster. To set up a cluster with TLS, gossip encryption
# and ACLs, run one of these commands and then restart the service:
#
#   praetor init          on the first server
#   praetor join TOKEN    on every other machine, with a token from `praetor join-token create`
#
# Both keep the settings in this file. For a manual setup, choose a role below instead.
data_dir = "/var/lib/praetor"

ui_config {
  enabled = true
}

# One of three servers:
# server           = true
# bootstrap_expect = 3
# retry_join       = ["10.0.0.1", "10.0.0.2", "10.0.0.3"]

# A client agent:
# retry_join = ["10.0.0.1", "10.0.0.2", "10.0.0.3"]

# A single-server cluster. Never use this on more than one server: each would create its own cluster.
# server           = true
# bootstrap_expect = 1

# The address that other agents connect to. Required if this machine has several private addresses.
# bind_addr = "{{ GetInterfaceIP \"eth0\" }}"

# The gossip encryption key, the same on all agents. Create it with `praetor keygen`.
# encrypt = ""
