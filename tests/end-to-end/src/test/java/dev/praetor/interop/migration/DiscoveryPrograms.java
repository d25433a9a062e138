package dev.praetor.interop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.praetor.build.Ports;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import java.io.IOException;
import java.util.List;

/** Starts the proxies and other programs that follow the catalog. */
final class DiscoveryPrograms {

    private DiscoveryPrograms() {}

    static Program traefik(Applications applications, int agentPort) throws IOException {
        int port = Ports.free(1).getFirst();
        applications.write("traefik.yml", """
            global: {checkNewVersion: false, sendAnonymousUsage: false}
            entryPoints: {web: {address: "127.0.0.1:%d"}}
            providers:
              consulCatalog:
                endpoint: {address: "127.0.0.1:%d", token: "%s"}
                defaultRule: PathPrefix(`/`)
                exposedByDefault: false
                watch: true
                stale: true
            """.formatted(port, agentPort, Machine.TOKEN));
        applications.start("traefik", List.of(Prerequisites.variable("TRAEFIK_BINARY"), "--configFile=traefik.yml"));
        return value -> assertThat(applications.get(port, "/")).isEqualTo(value + "/");
    }

    static Program haproxy(Applications applications, int dnsPort) throws IOException {
        ExternalProgram.require("haproxy");
        int port = Ports.free(1).getFirst();
        applications.write("haproxy.cfg", """
            global
              maxconn 100
            resolvers agent
              nameserver one tcp@127.0.0.1:%d
            listen web
              mode http
              bind 127.0.0.1:%d
              timeout connect 30s
              timeout client 30s
              timeout server 30s
              server-template web 2 _web._tcp.service.consul resolvers agent resolve-prefer ipv4 init-addr none
            """.formatted(dnsPort, port));
        applications.start("haproxy", List.of("haproxy", "-db", "-f", "haproxy.cfg"));
        return value -> assertThat(applications.get(port, "/")).isEqualTo(value + "/");
    }

    static Program prometheus(Applications applications, int agentPort) throws IOException {
        int port = Ports.free(1).getFirst();
        // The refresh interval limits the rate of blocking queries, so the default would hide a busy loop.
        applications.write("prometheus.yml", """
            scrape_configs:
              - job_name: web
                consul_sd_configs: [{server: "127.0.0.1:%d", token: "%s", refresh_interval: 100ms}]
                relabel_configs: [{source_labels: [__meta_consul_service], regex: web, action: keep}]
            """.formatted(agentPort, Machine.TOKEN));
        applications.start(
                "prometheus",
                List.of(Prerequisites.variable("PROMETHEUS_BINARY"), "--web.listen-address=127.0.0.1:" + port));
        return value -> assertThat(new ObjectMapper()
                        .readTree(applications.get(port, "/api/v1/targets"))
                        .findValuesAsText("instance"))
                .containsExactly("127.0.0.1:" + value);
    }

    static Program consulTemplate(Applications applications, int agentPort) throws IOException {
        applications.write("page.tpl", """
            {{ key "%s" }} {{ range tree "config" }}{{ .Value }}{{ end }} {{ range service "web" }}{{ .Port }}{{ end }}
            """.formatted(Program.KEY));
        applications.start(
                "consul-template",
                List.of(
                        Prerequisites.variable("CONSUL_TEMPLATE_BINARY"),
                        "-consul-addr=127.0.0.1:" + agentPort,
                        "-consul-token=" + Machine.TOKEN,
                        "-template=page.tpl:page"));
        return value ->
                assertThat(applications.directory().resolve("page")).hasContent(value + " " + value + " " + value);
    }

    /** Starts two sidecars. A service router makes the caller's sidecar add the value to each request's path. */
    static Program envoy(Applications applications, int grpcPort, Machine agent) throws IOException {
        agent.put("/v1/config", """
            {"Kind": "service-defaults", "Name": "api", "Protocol": "http"}
            """);
        applications.startApi(agent);
        int upstream = applications.startCaller(agent, "caller", "-grpc-addr=127.0.0.1:" + grpcPort);
        return new Program() {
            @Override
            public void store(int value) {
                agent.put("/v1/config", """
                    {"Kind": "service-router", "Name": "api",
                     "Routes": [{"Match": {"HTTP": {"PathPrefix": "/"}}, "Destination": {"PrefixRewrite": "/%d"}}]}
                    """.formatted(value));
            }

            @Override
            public void assertSees(int value) {
                assertThat(applications.get(upstream, "/")).endsWith("/" + value);
            }
        };
    }
}
