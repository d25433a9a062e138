# Sets the compared settings to values other than their defaults. Each debug-config-*.json next to this file is the
# DebugConfig in /v1/agent/self of that Consul release, started with this file and the certificates of `consul tls`.
server             = true
node_name          = "c1"
bind_addr          = "127.0.0.1"
data_dir           = "data"
datacenter         = "dc2"
primary_datacenter = "dc1"
domain             = "Example."
alt_domain         = "other."
recursors          = ["192.0.2.1"]

disable_update_check    = true
session_ttl_min         = "2s"
default_query_time      = "60s"
max_query_time          = "2m"
discovery_max_stale     = "5s"
check_update_interval   = "1m"
check_output_max_size   = 100
discard_check_output    = true
reconnect_timeout       = "9h"
reconnect_timeout_wan   = "10h"
serf_lan_allowed_cidrs  = ["127.0.0.0/8", "10.0.0.0/8"]
serf_wan_allowed_cidrs  = ["127.0.0.0/8"]
encrypt_verify_incoming = false
encrypt_verify_outgoing = false
enable_script_checks    = true
disable_remote_exec     = false
enable_debug            = true
translate_wan_addrs     = true

acl {
  enabled                  = true
  default_policy           = "deny"
  down_policy              = "async-cache"
  token_ttl                = "1m"
  policy_ttl               = "2m"
  role_ttl                 = "3m"
  enable_key_list_policy   = true
  enable_token_replication = true
  tokens { agent_recovery = "recovery" }
}
tls {
  defaults {
    ca_file         = "consul-agent-ca.pem"
    cert_file       = "dc1-server-consul-0.pem"
    key_file        = "dc1-server-consul-0-key.pem"
    verify_incoming = true
  }
  internal_rpc { verify_server_hostname = true }
}
auto_encrypt { allow_tls = true }
auto_config {
  authorization {
    enabled = true
    static {
      jwt_validation_pub_keys = ["-----BEGIN PUBLIC KEY-----\nMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEEREUksnjXIAig92/TXfsV/3Jc/+B\nUPI8j0iFLNeJ98QiVo8Qne2V+J1jopo/MCnijpivVEZ9FaqS1+wQuyS2xA==\n-----END PUBLIC KEY-----\n"]
      jwt_supported_algs      = ["ES256"]
      bound_issuer            = "issuer"
      bound_audiences         = ["b", "a"]
      claim_mappings          = { sub = "node", aud = "audience" }
      list_claim_mappings     = { groups = "groups" }
      claim_assertions        = ["value.node == \"${node}\""]
      expiration_leeway       = "1s"
      not_before_leeway       = "2s"
      clock_skew_leeway       = "3s"
    }
  }
}
peering { enabled = false }
rpc { enable_streaming = false }
limits {
  kv_max_value_size         = 2000000
  txn_max_req_len           = 3000000
  rpc_max_conns_per_client  = 300
  http_max_conns_per_client = 400
  request_limits { mode = "permissive", read_rate = 100.5, write_rate = 50 }
}
http_config {
  block_endpoints       = ["/v1/event"]
  allow_write_http_from = ["127.0.0.0/8"]
}
dns_config { allow_stale = false, only_passing = true }
