package dev.praetor.state.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.hcl.Hcl;
import dev.praetor.base.hcl.HclException;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.state.Machine;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.modules.MessageType;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Covers semantics.md row 12.9. The expected messages come from a real Consul. */
class ServiceGraphTest {

    private final Machine machine = new Machine();

    private String apply(String operation, String kind, String name, String rest) {
        String entry = "Kind = \"" + kind + "\"\nName = \"" + name + "\"\n" + rest;
        try {
            Object result = machine.apply(
                    MessageType.CONFIG_ENTRY,
                    new ConfigEntryRequest(
                            "dc1",
                            operation,
                            EntryReader.read(Hcl.parse(entry.getBytes(StandardCharsets.UTF_8))),
                            new WriteRequest("")));
            return result instanceof ApplyError error ? error.message() : "";
        } catch (HclException malformed) {
            throw new AssertionError(malformed);
        }
    }

    private String set(String kind, String name, String rest) {
        return apply(ConfigEntryRequest.UPSERT, kind, name, rest);
    }

    private String delete(String kind, String name) {
        return apply(ConfigEntryRequest.DELETE, kind, name, "");
    }

    @BeforeEach
    void setWebProtocolToHttp() {
        assertThat(set("service-defaults", "web", "Protocol = \"http\"")).isEmpty();
    }

    @Test
    void routingAndSplittingRequireHttp() {
        assertThat(set("service-router", "db", ""))
                .isEqualTo("discovery chain \"db\" uses a protocol \"tcp\" that does not permit advanced routing or"
                        + " splitting behavior");
        assertThat(set("service-router", "web", "")).isEmpty();
        assertThat(delete("service-defaults", "web"))
                .isEqualTo("discovery chain \"web\" uses a protocol \"tcp\" that does not permit advanced routing or"
                        + " splitting behavior");
        assertThat(delete("service-router", "web")).isEmpty();
        assertThat(delete("service-defaults", "web")).isEmpty();
    }

    @Test
    void chainRequiresOneProtocol() {
        assertThat(set("service-splitter", "web", "Splits = [{ Weight = 50 }, { Weight = 50 Service = \"db\" }]"))
                .isEqualTo("discovery chain \"web\" uses inconsistent protocols; service \"db\" has \"tcp\" which is"
                        + " not \"http\"");
        assertThat(set("proxy-defaults", "global", "Config { protocol = \"http\" }"))
                .isEmpty();
        assertThat(set("service-splitter", "web", "Splits = [{ Weight = 50 }, { Weight = 50 Service = \"db\" }]"))
                .isEmpty();
        assertThat(delete("proxy-defaults", "global")).contains("uses inconsistent protocols");
    }

    @Test
    void referencedSubsetsMustExist() {
        String toSubset = "Redirect { Service = \"db\" ServiceSubset = \"v1\" }";
        assertThat(set("service-resolver", "old", toSubset))
                .isEqualTo("service \"db\" does not have a subset named \"v1\"");
        assertThat(set("service-resolver", "db", "Subsets { v1 { Filter = \"\" } }"))
                .isEmpty();
        assertThat(set("service-resolver", "old", toSubset)).isEmpty();
        assertThat(delete("service-resolver", "db")).isEqualTo("service \"db\" does not have a subset named \"v1\"");
    }

    @Test
    void rejectsCircularRedirects() {
        assertThat(set("service-resolver", "a", "Redirect { Service = \"b\" }")).isEmpty();
        assertThat(set("service-resolver", "b", "Redirect { Service = \"c\" }")).isEmpty();
        assertThat(set("service-resolver", "c", "Redirect { Service = \"a\" }"))
                .startsWith("detected circular resolver redirect: [")
                .contains("a.default.default.dc1 -> b.default.default.dc1");
        assertThat(set("service-resolver", "a", "Redirect { Service = \"a\" }")).isEmpty();
    }

    @Test
    void externalServicesHaveNoSubsets() {
        assertThat(set("service-defaults", "api", "ExternalSNI = \"api.example\""))
                .isEmpty();
        assertThat(set("service-resolver", "api", "Subsets { v1 { Filter = \"\" } }"))
                .isEqualTo("service \"api\" has an external SNI set; cannot define subsets for external services");
    }

    @Test
    void gatewaysAndIntentionsMustMatchTheProtocol() {
        String listener = "Listeners = [{ Port = 80 Protocol = \"http\" Services = [{ Name = \"%s\" }] }]";
        assertThat(set("ingress-gateway", "g", listener.formatted("db")))
                .isEqualTo("service \"db\" has protocol \"tcp\", which does not match defined listener protocol"
                        + " \"http\"");
        assertThat(set("ingress-gateway", "g", listener.formatted("web"))).isEmpty();
        assertThat(delete("service-defaults", "web")).contains("does not match defined listener protocol");
        String permissions = "Sources = [{ Name = \"a\" Permissions = [{ Action = \"allow\" }] }]";
        assertThat(set("service-intentions", "db", permissions))
                .isEqualTo("service \"db\" has protocol \"tcp\", which is incompatible with L7 intentions permissions");
        assertThat(set("service-intentions", "web", permissions)).isEmpty();
    }

    /** Each service splits evenly between the two services of the next level, which gives 2^40 paths. */
    @Test
    void sharedSplittersAreVisitedOnce() {
        assertThat(set("proxy-defaults", "global", "Config { protocol = \"http\" }"))
                .isEmpty();
        for (int level = 40; level > 0; level--) {
            String splits = "Splits = [{ Weight = 50 Service = \"a%1$d\" }, { Weight = 50 Service = \"b%1$d\" }]";
            assertThat(set("service-splitter", "a" + level, splits.formatted(level + 1)))
                    .isEmpty();
            assertThat(set("service-splitter", "b" + level, splits.formatted(level + 1)))
                    .isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void validatesVeryLongChains() {
        assertThat(set("proxy-defaults", "global", "Config { protocol = \"http\" }"))
                .isEmpty();
        for (int number = 4000; number > 0; number--) {
            assertThat(set(
                            "service-splitter",
                            "s" + number,
                            "Splits = [{ Weight = 100 Service = \"s%d\" }]".formatted(number - 1)))
                    .isEmpty();
        }
        assertThat(set("service-splitter", "s0", "Splits = [{ Weight = 100 Service = \"s4000\" }]"))
                .startsWith("detected circular reference: [splitter:s0.default.default -> splitter:s4000.");
    }
}
