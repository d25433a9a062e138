agentless {
  agent_api = true

  # Servers probe only these networks. The default is the private IPv4 ranges.
  check_cidrs = ["127.0.0.8/29"]
}
