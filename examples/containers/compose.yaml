# Three servers, and a client agent for local applications at http://127.0.0.1:8500.
x-agent: &agent
  image: localhost/praetor:0.1.0-SNAPSHOT
  restart: unless-stopped
  command: agent -client 0.0.0.0 -retry-join server1 -retry-join server2 -retry-join server3

x-server: &server
  <<: *agent
  command: agent -server -bootstrap-expect 3 -retry-join server1 -retry-join server2 -retry-join server3

services:
  server1: {<<: *server, hostname: server1, volumes: ["server1:/consul/data"]}
  server2: {<<: *server, hostname: server2, volumes: ["server2:/consul/data"]}
  server3: {<<: *server, hostname: server3, volumes: ["server3:/consul/data"]}
  agent: {<<: *agent, hostname: agent, volumes: ["agent:/consul/data"], ports: ["127.0.0.1:8500:8500"]}

volumes: {server1: {}, server2: {}, server3: {}, agent: {}}
