package dev.praetor.state.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.entry.Status;
import dev.praetor.model.config.gateway.APIGatewayConfigEntry;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.Machine;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.gateway.GatewayLinks;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Covers semantics.md section 12. */
class ConfigEntryCommandTest {

    private final Machine machine = new Machine();

    private Object apply(String operation, ConfigEntry entry) {
        Object result = machine.apply(
                MessageType.CONFIG_ENTRY, new ConfigEntryRequest("dc1", operation, entry, new WriteRequest("")));
        return result instanceof ApplyError error ? error.message() : result;
    }

    private Object set(Map<String, Object> entry) {
        return apply(ConfigEntryRequest.UPSERT, EntryReader.read(entry));
    }

    private Object delete(String kind, String name) {
        return apply(ConfigEntryRequest.DELETE, EntryReader.read(Map.of("Kind", kind, "Name", name)));
    }

    private static ConfigEntry web(long index) {
        return EntryReader.read(Map.of("Kind", "service-defaults", "Name", "web"))
                .withHashAndIndex(7, new RaftIndex(0, index));
    }

    @Test
    void keepsCreateIndexAndHash() {
        assertThat(apply(ConfigEntryRequest.UPSERT, web(0))).isEqualTo(true);
        long created = machine.index();
        assertThat(apply(ConfigEntryRequest.UPSERT, web(0))).isEqualTo(true);
        ConfigEntry entry = machine.query(new GetConfigEntry("service-defaults", "WEB"));
        assertThat(entry.raftIndex()).isEqualTo(new RaftIndex(created, machine.index()));
        assertThat(entry.hash()).isEqualTo(7);
        assertThat(machine.query(new ListConfigEntries("service-defaults"))).containsExactly(entry);
        assertThat(machine.query(new ListConfigEntries("mesh"))).isEmpty();
    }

    @Test
    void casComparesModifyIndex() {
        assertThat(apply(ConfigEntryRequest.UPSERT_CAS, web(5))).isEqualTo(false);
        assertThat(apply(ConfigEntryRequest.UPSERT_CAS, web(0))).isEqualTo(true);
        long written = machine.index();
        assertThat(apply(ConfigEntryRequest.UPSERT_CAS, web(0))).isEqualTo(false);
        assertThat(apply(ConfigEntryRequest.DELETE_CAS, web(written - 1))).isEqualTo(false);
        assertThat(apply(ConfigEntryRequest.DELETE_CAS, web(written))).isEqualTo(true);
        assertThat(apply(ConfigEntryRequest.DELETE_CAS, web(0))).isEqualTo(false);
        assertThat(apply(ConfigEntryRequest.DELETE, web(0))).isNull();
    }

    @Test
    void permissiveModeIsCheckedOnlyWhenEnabled() {
        Map<String, Object> permissive =
                Map.of("Kind", "service-defaults", "Name", "web", "MutualTLSMode", "permissive");
        assertThat(set(permissive))
                .isEqualTo("cannot set MutualTLSMode=permissive because AllowEnablingPermissiveMutualTLS=false"
                        + " in the mesh config entry");
        set(Map.of("Kind", "mesh", "AllowEnablingPermissiveMutualTLS", true));
        assertThat(set(permissive)).isEqualTo(true);
        set(Map.of("Kind", "mesh"));
        assertThat(set(permissive)).isEqualTo(true);
    }

    @Test
    void cannotDeleteAReferencedJwtProvider() {
        Map<String, Object> intentions = Map.of(
                "Kind",
                "service-intentions",
                "Name",
                "web",
                "JWT",
                Map.of("Providers", List.of(Map.of("Name", "okta"))));
        assertThat(set(intentions))
                .isEqualTo("1 error occurred:\n\t* Referenced JWT Provider does not exist. Provider Name: okta\n\n");
        set(Map.of("Kind", "jwt-provider", "Name", "okta"));
        assertThat(set(intentions)).isEqualTo(true);
        assertThat(delete("jwt-provider", "okta"))
                .isEqualTo("cannot delete jwt provider config entry referenced by an intention."
                        + " Provider name: okta, intention name: web");
        assertThat(delete("service-intentions", "web")).isNull();
        assertThat(delete("jwt-provider", "okta")).isNull();
    }

    @Test
    void ingressAndTerminatingGatewaysCannotShareAName() {
        set(Map.of("Kind", "ingress-gateway", "Name", "g"));
        assertThat(set(Map.of("Kind", "terminating-gateway", "Name", "g")))
                .isEqualTo("cannot create a \"terminating-gateway\" config entry with name \"g\","
                        + " a \"ingress-gateway\" config entry with that name already exists");
    }

    @Test
    void namedIngressServiceHasAKindOnceItRegisters() {
        set(Map.of(
                "Kind",
                "ingress-gateway",
                "Name",
                "g",
                "Listeners",
                List.of(Map.of("Port", 80L, "Protocol", "tcp", "Services", List.of(Map.of("Name", "web"))))));
        assertThat(GatewayLinks.of(machine.snapshot(), "g").getFirst().serviceKind())
                .isEmpty();
        machine.register("n1", Machine.service("web", "web").build());
        assertThat(GatewayLinks.of(machine.snapshot(), "g").getFirst().serviceKind())
                .isEqualTo("service");
    }

    @Test
    void onlyControllersSetStatus() {
        APIGatewayConfigEntry gateway =
                (APIGatewayConfigEntry) EntryReader.read(Map.of("Kind", "api-gateway", "Name", "g"));
        apply(ConfigEntryRequest.UPSERT, gateway.withStatus(new Status(List.of())));
        assertThat(status()).isEqualTo(new Status(null));
        apply(
                ConfigEntryRequest.UPSERT_WITH_STATUS_CAS,
                gateway.withStatus(new Status(List.of())).withHashAndIndex(0, new RaftIndex(0, machine.index())));
        assertThat(status()).isEqualTo(new Status(List.of()));
        apply(ConfigEntryRequest.UPSERT, gateway);
        assertThat(status()).isEqualTo(new Status(List.of()));
    }

    private Status status() {
        return ((APIGatewayConfigEntry) machine.query(new GetConfigEntry("api-gateway", "g"))).status();
    }
}
