# Three servers, and a client agent for local applications at http://127.0.0.1:8500, with TLS, gossip encryption and ACLs.
# The management token is /consul/config/management.token on server1.
x-agent: &agent
  image: localhost/praetor:0.10.0
  restart: unless-stopped

x-joining: &joining
  <<: *agent
  depends_on: {join-tokens: {condition: service_completed_successfully}}

services:
  # Agents remember the servers' addresses, so these are fixed.
  server1:
    <<: *agent
    hostname: server1
    command: init -run
    volumes: ["server1:/consul/data", "server1-config:/consul/config"]
    networks: {default: {ipv4_address: 172.30.85.11}}
  server2:
    <<: *joining
    hostname: server2
    command: join -run @/tokens/server
    volumes: ["server2:/consul/data", "server2-config:/consul/config", "server-token:/tokens:ro"]
    networks: {default: {ipv4_address: 172.30.85.12}}
  server3:
    <<: *joining
    hostname: server3
    command: join -run @/tokens/server
    volumes: ["server3:/consul/data", "server3-config:/consul/config", "server-token:/tokens:ro"]
    networks: {default: {ipv4_address: 172.30.85.13}}
  agent:
    <<: *joining
    hostname: agent
    command: join -run -client 0.0.0.0 @/tokens/client
    volumes: ["agent:/consul/data", "agent-config:/consul/config", "client-token:/tokens:ro"]
    ports: ["127.0.0.1:8500:8500"]

  # Creates the join tokens on the first start, and exits.
  join-tokens:
    <<: *agent
    restart: "no"
    depends_on: [server1]
    environment:
      CONSUL_HTTP_ADDR: https://172.30.85.11:8501
      CONSUL_CACERT: /server1/ca.pem
      CONSUL_HTTP_TOKEN_FILE: /server1/management.token
    command:
      - sh
      - -c
      - |
        until [ -s /server/server ]; do praetor join-token create -server -uses=2 >/server/server || sleep 1; done
        until [ -s /client/client ]; do praetor join-token create >/client/client || sleep 1; done
    volumes: ["server1-config:/server1:ro", "server-token:/server", "client-token:/client"]

networks:
  default:
    ipam: {config: [{subnet: 172.30.85.0/24, ip_range: 172.30.85.128/25}]}

volumes:
  server1: {}
  server1-config: {}
  server2: {}
  server2-config: {}
  server3: {}
  server3-config: {}
  agent: {}
  agent-config: {}
  server-token: {}
  client-token: {}
