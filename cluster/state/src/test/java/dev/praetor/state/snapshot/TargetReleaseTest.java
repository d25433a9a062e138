package dev.praetor.state.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Lists;
import dev.praetor.model.acl.ACLBindingRuleBuilder;
import dev.praetor.model.acl.ACLBindingRuleCodec;
import dev.praetor.model.config.EntryReader;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.migration.ConsulRelease;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.snapshot.archive.Variants;
import dev.praetor.state.snapshot.format.RecordType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TargetReleaseTest {
    private static final String ID = "11111111-1111-1111-1111-111111111111";

    private final StateMachine machine = new StateMachine();

    private static TargetRelease consul(String version) {
        return new TargetRelease(ConsulRelease.parse(version).orElseThrow());
    }

    private static ConfigEntry entry(String kind, String fields) {
        String json = "{\"Kind\": \"" + kind + (kind.equals("mesh") ? "\", " : "\", \"Name\": \"x\", ") + fields + "}";
        return EntryReader.read(JsonReader.decode(
                json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), Codecs.ANY, JsonMode.LENIENT));
    }

    private void restore(String snapshot) throws IOException {
        ConsulArchiveTest.restore(machine, 1, Variants.stateOf(Variants.vector(snapshot + ".snap")));
    }

    private <T> void restoreRecord(RecordType type, T value, Codec<T> codec) throws IOException {
        MsgpackWriter state = new MsgpackWriter();
        StateStreamWriter.writeHeader(1, state);
        state.rawByte(type.number());
        state.value(value, codec);
        ConsulArchiveTest.restore(machine, 1, state.toByteArray());
    }

    private byte[] export(String version) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StateStreamWriter.write(machine.snapshot(), consul(version), out);
        return out.toByteArray();
    }

    /** Decodes the config entries as Consul 1.15 decodes unknown fields: every map must have strings as keys. */
    private static List<String> kindsWithPlainMaps(byte[] state) throws IOException {
        StateStream stream = new StateStream(new ByteArrayInputStream(state));
        stream.header();
        List<String> kinds = new ArrayList<>();
        for (byte[] record = stream.next(); record != null; record = stream.next()) {
            if (record[0] == RecordType.CONFIG_ENTRY.number()) {
                MsgpackReader in = new MsgpackReader(record, 1, record.length).nested();
                kinds.add(in.string());
                assertThat(in.any()).isInstanceOf(Map.class);
            }
        }
        return kinds;
    }

    @Test
    void omitsWhatAnOlderReleaseCannotRestore() throws IOException {
        restore("full-1.21.4");

        assertThat(kindsWithPlainMaps(export("1.15.4")))
                .contains("bound-api-gateway", "mesh")
                .doesNotContain("jwt-provider", "file-system-certificate");
        assertThat(kindsWithPlainMaps(export("1.16.0"))).contains("jwt-provider");
        assertThat(consul("1.15.4").has(RecordType.RESOURCE)).isFalse();
        assertThat(consul("1.15.4").losses(machine.snapshot())).contains("jwt-provider \"");
    }

    @Test
    void omitsAGatewayThatWouldLoseTlsAndARouteThatWouldBeReversed() {
        TargetRelease release = consul("1.21.4");
        ConfigEntry limited = entry("api-gateway", "'Defaults': {'MaxConnections': 1}");

        assertThat(release.adapt(entry("api-gateway", "'TLS': {'Enabled': true}")))
                .isNull();
        assertThat(release.adapt(entry("http-route", "'Rules': [{'Matches': [{'Headers': [{'Invert': true}]}]}]")))
                .isNull();
        assertThat(release.adapt(limited)).isEqualTo(limited);
    }

    @Test
    void givesTheCurrentReleaseEverything() throws IOException {
        restore("full-1.21.4");

        assertThatThrownBy(() -> kindsWithPlainMaps(export("1.21.4"))).isInstanceOf(MsgpackException.class);
        assertThat(ConsulArchiveTest.records(export("1.21.4")))
                .isEqualTo(ConsulArchiveTest.records(ConsulArchiveTest.stateOf(machine.snapshot())));
    }

    @Test
    void aSavedSnapshotHasNoMapThatConsul115FailsToSkip() throws IOException {
        restore("full-1.21.4");

        assertThat(kindsWithPlainMaps(ConsulArchiveTest.stateOf(machine.snapshot())))
                .contains("bound-api-gateway", "jwt-provider");
    }

    @ParameterizedTest
    @CsvSource({
        "full-1.10.11, 1.15.0",
        "inherited-1.15.4, 1.15.4",
        "full-1.21.4, 1.21.4",
        "inherited-1.23.0-dev, 1.22.0"
    })
    void aReleaseLosesNothingThatItStored(String snapshot, String version) throws IOException {
        restore(snapshot);

        assertThat(consul(version).losses(machine.snapshot())).isEmpty();
    }

    @Test
    void namesServicesWithSeveralPorts() throws IOException {
        restore("inherited-1.23.0-dev");

        assertThat(consul("1.21.5").losses(machine.snapshot())).isEqualTo("Ports of service \"multi\" on ports");
    }

    @Test
    void namesTemplatedPolicies() throws IOException {
        restore("full-1.21.4");

        assertThat(consul("1.16.6").losses(machine.snapshot())).contains("TemplatedPolicies of token");
        assertThat(consul("1.17.0").losses(machine.snapshot())).doesNotContain("TemplatedPolicies");
    }

    @ParameterizedTest
    @CsvSource({"templated-policy, 1.16.6, 1.17.0", "policy, 1.17.3, 1.18.0"})
    void namesBindingRules(String type, String before, String since) throws IOException {
        restoreRecord(
                RecordType.ACL_BINDING_RULE,
                new ACLBindingRuleBuilder()
                        .id(ID)
                        .authMethod("m")
                        .bindType(type)
                        .build(),
                ACLBindingRuleCodec.INSTANCE);

        assertThat(consul(before).losses(machine.snapshot()))
                .isEqualTo("BindType = " + type + " of binding rule " + ID);
        assertThat(consul(since).losses(machine.snapshot())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        1.15.0 | 1.15.1 | service-resolver | 'RequestTimeout': '1s' | RequestTimeout
        1.15.2 | 1.15.3 | ingress-gateway | 'Defaults': {'PassiveHealthCheck': {'MaxEjectionPercent': 5}} | Defaults.PassiveHealthCheck.MaxEjectionPercent
        1.15.9 | 1.16.0 | proxy-defaults | 'MutualTLSMode': 'permissive' | MutualTLSMode = permissive
        1.15.9 | 1.16.0 | service-defaults | 'EnvoyExtensions': [{'Name': 'builtin/ext-authz'}] | EnvoyExtensions.Name = builtin/ext-authz
        1.15.9 | 1.16.0 | service-resolver | 'Failover': {'*': {'Policy': {'Mode': 'sequential'}}} | Failover.*.Policy
        1.15.9 | 1.16.0 | service-intentions | 'JWT': {'Providers': [{'Name': 'idp'}]} | JWT
        1.16.6 | 1.17.0 | http-route | 'Rules': [{'Filters': {'RetryFilter': {'NumRetries': 1}}}] | Rules.Filters.RetryFilter
        1.16.6 | 1.17.0 | http-route | 'Rules': [{'ResponseFilters': {'Headers': [{'Remove': ['a']}]}}] | Rules.ResponseFilters
        1.17.2 | 1.17.3 | service-router | 'Routes': [{'Match': {'HTTP': {'CaseInsensitive': true}}}] | Routes.Match.HTTP.CaseInsensitive
        1.18.1 | 1.18.2 | terminating-gateway | 'Services': [{'DisableAutoHostRewrite': true}] | Services.DisableAutoHostRewrite
        1.20.0 | 1.20.1 | mesh | 'HTTP': {'Incoming': {'RequestNormalization': {'MergeSlashes': true}}} | HTTP.Incoming
        1.21.4 | 1.21.5 | service-defaults | 'MaxRequestHeadersKB': 96 | MaxRequestHeadersKB
        1.22.0 | 2.0.0 | api-gateway | 'TLS': {'Enabled': true}, 'Listeners': [{'TLS': {'MinVersion': 'TLSv1_3'}}] | TLS
        1.22.0 | 2.1.0 | api-gateway | 'Listeners': [{'Protocol': 'http'}, {'Protocol': 'grpc'}] | Listeners.Protocol = grpc
        1.22.0 | 2.1.0 | http-route | 'Rules': [{'Matches': [{'Headers': [{'Invert': true}]}]}] | Rules.Matches.Headers.Invert
        1.22.0 | 2.1.0 | tcp-route | 'Services': [{'Limits': {'MaxConnections': 1}}] | Services.Limits
        1.22.0 | 2.1.0 | mesh | 'TLS': {'Incoming': {'ECDHCurves': ['P-256']}} | TLS.Incoming.ECDHCurves
        """)
    void namesAnOptionOnlyBeforeItsRelease(String before, String since, String kind, String fields, String name) {
        ConfigEntry entry = entry(kind, fields);

        assertThat(new EntryHistory(consul(before).release()).missingOptions(entry))
                .containsExactly(name);
        assertThat(new EntryHistory(consul(since).release()).missingOptions(entry))
                .isEmpty();
    }

    @Test
    void ignoresDefaultsAndFreeFormKeys() {
        ConfigEntry entry = entry("proxy-defaults", """
            'MutualTLSMode': 'strict', 'Meta': {'FailoverPolicy': 'a'}, 'Config': {'EnvoyVersion': 1},
            'FailoverPolicy': {}, 'EnvoyExtensions': [{'Name': 'builtin/lua'}]
            """);

        assertThat(new EntryHistory(ConsulRelease.OLDEST_SERVER).missingOptions(entry))
                .isEmpty();
    }

    @Test
    void deniesASourceThatWouldLoseACondition() {
        String sources = """
            'Sources': [{'Name': 'a', 'Action': 'allow'},
                        {'Name': 'b', 'Permissions': [{'Action': 'allow', 'HTTP': {'Header': [{'Name': 'h', 'Contains': 'v'}]}}]}]
            """;
        String jwt = "'JWT': {'Providers': [{'Name': 'idp'}]}, ";

        assertThat(actions("1.20.1", jwt + sources)).containsExactly("allow", "");
        assertThat(actions("1.16.0", jwt + sources)).containsExactly("allow", "deny");
        assertThat(actions("1.15.4", jwt + sources)).containsExactly("deny", "deny");
    }

    private static List<String> actions(String version, String fields) {
        ServiceIntentionsConfigEntry adapted = (ServiceIntentionsConfigEntry)
                Objects.requireNonNull(consul(version).adapt(entry("service-intentions", fields)));
        return Lists.orEmpty(adapted.sources()).stream()
                .map(SourceIntention::action)
                .toList();
    }
}
