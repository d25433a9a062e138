{
  "data_dir": "scratch",
  "dns_config": { "service_ttl": { "*": "5s" }
    "node_ttl": "7s" },
  "node_name": "dropped",
  "no_such_key": true
}
