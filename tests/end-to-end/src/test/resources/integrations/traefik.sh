#!/bin/bash
# Routes requests through a real Traefik ($2) while the health of two instances changes.
# shellcheck source=/dev/null
source "${0%/*}/cluster.sh"

start_cluster edge-1
create_token traefik

for port in 8081 8082; do
    mkdir "$port"
    echo "$port" >"$port/index.html"
    python3 -m http.server -b 127.0.0.1 -d "$port" "$port" >/dev/null 2>&1 &
    api agent/service/register -X PUT -d @- <<JSON
{"ID": "$port", "Name": "web", "Port": $port, "Check": {"TTL": "1h", "Status": "passing"},
 "Tags": ["traefik.enable=true", "traefik.http.routers.web.rule=Host(\`web.example.com\`)"]}
JSON
done

cat >>traefik.yml <<'YAML'
global:
  checkNewVersion: false
  sendAnonymousUsage: false
entryPoints:
  web:
    address: 127.0.0.1:8000
YAML
CONSUL_HTTP_TOKEN=$TOKEN traefik --configFile=traefik.yml >traefik.log 2>&1 &

# Prints the distinct responses to several requests.
responses() {
    curl -s -H 'Host: web.example.com' 'http://127.0.0.1:8000/?[1-6]' | sort -u
}

await prints '^80818082$' responses
for change in fail/service:8081=8082 pass/service:8081=80818082 fail/service:8082=8081 fail/service:8081=404pagenotfound; do
    echo "# $change"
    api "agent/check/${change%=*}" -X PUT
    await prints "^${change#*=}\$" responses
done
pass
