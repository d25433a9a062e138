server = true
bootstrap = true
disable_update_check = true
bind_addr = "127.0.0.1"
datacenter = "east"
node_name = "n-1"
node_meta { rack = "r1" }
tagged_addresses { pub = "9.9.9.9" }
server_name = "srv"
locality { region = "eu" zone = "eu-1" }
advertise_addr_wan = "127.0.0.2"
acl { default_policy = "allow" down_policy = "async-cache" enable_key_list_policy = true enable_token_persistence = true enable_token_replication = true policy_ttl = "31s" token_ttl = "32s" role_ttl = "33s"
 tokens { default = "d1" agent = "a1" dns = "dns1" agent_recovery = "ar" replication = "r" config_file_service_registration = "c" initial_management = "im" } }
auto_encrypt { dns_san = ["a.b"] ip_san = ["127.0.0.3"] }
auto_config { intro_token = "it" intro_token_file = "/x" server_addresses = ["127.0.0.1"] dns_sans = ["d"] ip_sans = ["127.0.0.4"] authorization { static { allow_reuse = true bound_issuer = "iss" bound_audiences = ["aud"] jwt_supported_algs = ["RS256"] jwks_url = "https://127.0.0.1/x" oidc_discovery_url = "" claim_assertions = ["a"] claim_mappings { a = "b" } expiration_leeway = "1s" } } }
auto_reload_config = false
autopilot { cleanup_dead_servers = false last_contact_threshold = "201ms" max_trailing_logs = 251 min_quorum = 3 server_stabilization_time = "11s" }
cache { entry_fetch_rate = 5.5 entry_fetch_max_burst = 7 }
config_entries { bootstrap = [ { kind = "proxy-defaults" name = "global" config { protocol = "http" } } ] }
connect { enabled = true ca_provider = "consul" ca_config { leaf_cert_ttl = "71h" csr_max_per_second = 51 private_key_type = "ec" } }
default_intention_policy = "deny"
disable_anonymous_signature = true
disable_coordinates = true
disable_host_node_id = true
disable_http_unprintable_char_filter = true
disable_remote_exec = false
discard_check_output = true
discovery_max_stale = "5s"
check_update_interval = "4m"
check_output_max_size = 5000
default_query_time = "301s"
max_query_time = "601s"
dns_config { allow_stale = false max_stale = "3s" node_ttl = "4s" service_ttl { "*" = "5s" web = "6s" } only_passing = true a_record_limit = 2 udp_answer_limit = 4 enable_truncate = true disable_compression = true recursor_strategy = "random" recursor_timeout = "3s" soa { refresh = 1 retry = 2 expire = 3 min_ttl = 4 } enable_additional_node_meta_txt = false use_cache = true cache_max_age = "7s" }
domain = "example."
alt_domain = "alt."
recursors = ["127.0.0.9"]
enable_agent_tls_for_checks = true
enable_central_service_config = false
enable_debug = true
enable_local_script_checks = true
enable_script_checks = false
encrypt = "pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s="
encrypt_verify_incoming = false
encrypt_verify_outgoing = false
experiments = ["x"]
gossip_lan { gossip_nodes = 4 gossip_interval = "201ms" probe_interval = "2s" probe_timeout = "501ms" suspicion_mult = 5 retransmit_mult = 6 }
gossip_wan { gossip_nodes = 5 gossip_interval = "501ms" probe_interval = "6s" probe_timeout = "4s" suspicion_mult = 7 retransmit_mult = 8 }
http_config { block_endpoints = ["/v1/x"] allow_write_http_from = ["127.0.0.0/8"] response_headers { X-A = "b" } use_cache = false max_header_bytes = 9000 }
leave_on_terminate = true
skip_leave_on_interrupt = false
limits { http_max_conns_per_client = 201 https_handshake_timeout = "6s" rpc_handshake_timeout = "7s" rpc_client_timeout = "61s" rpc_rate = 1000 rpc_max_burst = 1001 rpc_max_conns_per_client = 101 kv_max_value_size = 524289 txn_max_req_len = 524290 request_limits { mode = "permissive" read_rate = 100000 write_rate = 100001 } }
log_level = "WARN"
log_rotate_bytes = 10
log_rotate_duration = "2h"
log_rotate_max_files = 3
syslog_facility = "LOCAL1"
peering { enabled = false }
performance { raft_multiplier = 2 leave_drain_time = "1s" rpc_hold_timeout = "8s" grpc_keepalive_interval = "31s" grpc_keepalive_timeout = "21s" enable_xds_load_balancing = false }
ports { sidecar_min_port = 21001 sidecar_max_port = 21250 expose_min_port = 21501 expose_max_port = 21750 serf_wan = 8312 grpc = 8502 }
primary_gateways_interval = "32s"
raft_snapshot_threshold = 16385
raft_snapshot_interval = "33s"
raft_trailing_logs = 10241
raft_prevote_disabled = true
raft_logstore { backend = "wal" disable_log_cache = true verification { enabled = true interval = "1m" } wal { segment_size_mb = 32 } boltdb { no_freelist_sync = true } }
reconnect_timeout = "73h"
reconnect_timeout_wan = "74h"
rejoin_after_leave = true
retry_interval = "34s"
retry_interval_wan = "35s"
retry_max = 9
retry_max_wan = 10
retry_join = ["127.0.0.1", "x secret_token=abc"]
rpc { enable_streaming = false }
serf_lan_allowed_cidrs = ["127.0.0.0/8"]
serf_wan_allowed_cidrs = ["127.0.0.0/9"]
server_rejoin_age_max = "200h"
session_ttl_min = "11s"
telemetry { metrics_prefix = "pre" filter_default = false prefix_filter = ["+pre.a", "-pre.b"] disable_hostname = true enable_host_metrics = true disable_per_tenancy_usage_metrics = true retry_failed_connection = false statsd_address = "127.0.0.1:18125" statsite_address = "" dogstatsd_addr = "127.0.0.1:18126" dogstatsd_tags = ["a:b"] prometheus_retention_time = "60s" circonus_check_id = "" }
translate_wan_addrs = true
ui_config { enabled = true content_path = "/u/" metrics_provider = "prometheus" metrics_provider_options_json = "{}" metrics_proxy { base_url = "http://127.0.0.1:1" path_allowlist = ["/a"] add_headers = [{ name = "N" value = "V"}] } dashboard_url_templates { service = "http://127.0.0.1/x" } }
unix_sockets { user = "" group = "" mode = "700" }
use_streaming_backend = false
watches = [ { type = "key" key = "a" args = ["true"] } ]
xds { update_max_per_second = 100 }
services = [
  { name = "web" id = "web1" port = 80 tags = ["t"] token = "sec" meta { a = "b" } enable_tag_override = true
    checks = [ { name = "c" ttl = "10s" notes = "n" } ] weights { passing = 2 warning = 1 } locality { region = "r" zone = "z" }
    tagged_addresses { lan { address = "127.0.0.1" port = 1 } } },
  { name = "web2" kind = "connect-proxy" port = 81
    proxy { destination_service_name = "web" destination_service_id = "web1" local_service_address = "127.0.0.1" local_service_port = 82 mode = "direct" config { a_b = 1 }
      expose { checks = true paths = [ { path = "/m" local_path_port = 83 listener_port = 84 protocol = "http" } ] } mesh_gateway { mode = "local" }
      upstreams = [ { destination_name = "db" destination_type = "service" datacenter = "east" local_bind_address = "127.0.0.1" local_bind_port = 9 config { x = "y" } mesh_gateway { mode = "none" } } ] } },
  { name = "web3" port = 85 connect { native = true } check { id = "w3" tcp = "127.0.0.1:1" interval = "20s" } },
  { name = "web4" port = 86 address = "127.0.0.1" connect { sidecar_service { port = 87 proxy { upstreams = [ { destination_name = "db" local_bind_port = 10 } ] } } } }
]
checks = [
  { name = "ck" id = "ck1" http = "http://127.0.0.1:1/" interval = "10s" timeout = "1s" header { A = ["b"] } token = "tt" tls_skip_verify = true
    method = "POST" body = "x" disable_redirects = true tls_server_name = "s" service_id = "web1" status = "passing" success_before_passing = 2 failures_before_warning = 1 failures_before_critical = 3 deregister_critical_service_after = "2m" output_max_size = 100 notes = "n" },
  { name = "s" args = ["true"] interval = "60s" shell = "" },
  { name = "al" alias_service = "web1" alias_node = "n-1" }
]
tls { defaults { tls_min_version = "TLSv1_3" } grpc { tls_min_version = "TLSv1_2" tls_cipher_suites = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256" } }
