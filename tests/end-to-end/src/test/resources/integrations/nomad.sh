#!/bin/bash
# Runs a job on a real Nomad ($2), whose service and template get their tokens through workload identity.
# shellcheck source=/dev/null
source "${0%/*}/cluster.sh"

start_cluster worker-1
create_token nomad

# shellcheck source=/dev/null
source "${0%/*}/start-nomad.sh"

echo '# Nomad finds the gRPC port for sidecars, which has a certificate from the same CA.'
await prints 'consul\.grpc=8503' nomad node status -self -verbose
python3 -c '
import socket, ssl
context = ssl.create_default_context(cafile="client/ca.pem")
context.set_alpn_protocols(["h2"])
assert context.wrap_socket(socket.create_connection(("127.0.0.1", 8503)), server_hostname="127.0.0.1").selected_alpn_protocol()
' || fail 'the gRPC port has no valid certificate'

echo '# A job registers its service, and serves a template.'
run_page 'nomad setup|policy-nomad-tasks'
api kv/jobs/web/color -X PUT -d blue
cat >web.nomad <<'HCL'
job "web" {
  group "web" {
    network {
      port "http" { static = 8080 }
    }
    service {
      name = "web"
      port = "http"
      check {
        type     = "http"
        path     = "/page"
        interval = "1s"
        timeout  = "10s"
      }
    }
    task "serve" {
      driver = "raw_exec"
      consul {}
      config {
        command = "python3"
        args    = ["-m", "http.server", "-b", "127.0.0.1", "-d", "local", "8080"]
      }
      template {
        destination = "local/page"
        change_mode = "noop"
        data        = "{{ key \"jobs/web/color\" }}{{ range service \"web\" }},{{ .Node }}:{{ .Port }}{{ end }}"
      }
    }
  }
}
HCL
nomad job run -detach web.nomad
await responds http://127.0.0.1:8080/page '^blue,worker-1:8080$'

echo '# The template follows its key.'
api kv/jobs/web/color -X PUT -d green
await responds http://127.0.0.1:8080/page '^green,worker-1:8080$'

echo "# The task's token reads no other keys."
task=$(cat nomad/alloc/*/serve/secrets/consul_token)
CONSUL_HTTP_TOKEN=$task prints Permissiondenied api kv/other/secret || fail 'a task can read other keys'

echo '# Stopping the job removes its service and its tokens.'
nomad job stop -detach web
await prints '^\[\]$' api catalog/service/web
await prints '^\[\]$' api 'acl/tokens?authmethod=nomad-workloads'
pass
