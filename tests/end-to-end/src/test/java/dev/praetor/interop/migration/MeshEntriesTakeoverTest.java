package dev.praetor.interop.migration;

import static dev.praetor.interop.migration.MigratingDatacenter.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.RealConsul;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Config entries, whose formats differ most between Consul's releases, move in both directions. */
@Tag("consul")
final class MeshEntriesTakeoverTest {
    private static final String ENTRIES = """
        {"Kind": "proxy-defaults", "Name": "global", "Config": {"protocol": "http"}}
        {"Kind": "mesh", "TransparentProxy": {"MeshDestinationsOnly": true}}
        {"Kind": "service-resolver", "Name": "web", "Subsets": {"v1": {"Filter": "Service.Meta.v == 1"}}}
        {"Kind": "service-splitter", "Name": "web", "Splits": [{"Weight": 100, "ServiceSubset": "v1"}]}
        {"Kind": "service-intentions", "Name": "web", "Sources": [{"Name": "edge", "Action": "allow"}]}
        {"Kind": "api-gateway", "Name": "edge", "Listeners": [{"Name": "h", "Port": 8443, "Protocol": "http"}]}
        {"Kind": "http-route", "Name": "to-web", "Parents": [{"Kind": "api-gateway", "Name": "edge"}], "Rules": [{"Services": [{"Name": "web"}]}]}
        """;

    @Test
    void movesAGatewayAndRefusesToLoseEntries(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        try (MigratingDatacenter datacenter = new MigratingDatacenter(directory)) {
            Machine consul = datacenter.startConsul(1).getFirst();
            ENTRIES.lines().forEach(entry -> consul.put("/v1/config", entry));
            Machine client = datacenter.startClient();
            Machine praetor = datacenter.startStandbys(1).getFirst();
            assertServes(client, "standby");
            datacenter.assertReady(consul);

            datacenter.migrate("run");
            assertServes(client, "active");
            if (!RealConsul.require().hasJwtProviders()) {
                assertRefusesToLoseAJwtProvider(praetor, consul);
            }

            datacenter.migrate("back");
            assertServes(client, "back");
            assertServes(consul, "direct");
        }
    }

    private static void assertServes(Machine agent, String stage) {
        eventually(() -> agent.put("/v1/catalog/register", """
            {"Node": "node-%s", "Address": "127.0.0.9", "Service": {"Service": "web"}}
            """.formatted(stage)));
        eventually(() -> {
            // A cached read keeps one stream open through all stages, and all the snapshots that its server restores.
            assertThat(agent.get("/v1/health/service/web?cached")).contains("node-" + stage);
            assertThat(agent.get("/v1/config/bound-api-gateway/edge")).contains("to-web");
            assertThat(agent.get("/v1/config/bound-api-gateway")).contains("to-web");
            assertThat(agent.get("/v1/discovery-chain/web")).contains("v1.web.default");
            assertThat(agent.get("/v1/connect/intentions/check?source=edge&destination=web"))
                    .contains("true");
        });
    }

    private static void assertRefusesToLoseAJwtProvider(Machine praetor, Machine consul) {
        praetor.put("/v1/config", """
            {"Kind": "jwt-provider", "Name": "idp", "JSONWebKeySet": {"Local": {"JWKS": "e30="}}}
            """);
        praetor.put("/v1/config", """
            {"Kind": "service-intentions", "Name": "api", "JWT": {"Providers": [{"Name": "idp"}]},
             "Sources": [{"Name": "web", "Action": "allow"}]}
            """);

        assertThat(praetor.run("migrate", "back", "-force").output())
                .contains("does not support jwt-provider \"idp\", JWT of service-intentions \"api\"");
        eventually(() -> assertThat(consul.get("/v1/config/service-intentions/api?stale"))
                .contains("\"deny\""));

        praetor.call("DELETE", "/v1/config/service-intentions/api", "");
        praetor.call("DELETE", "/v1/config/jwt-provider/idp", "");
    }
}
