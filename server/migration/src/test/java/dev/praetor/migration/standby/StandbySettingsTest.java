package dev.praetor.migration.standby;

import static dev.praetor.migration.standby.TwoClusters.CONSUL;
import static dev.praetor.migration.standby.TwoClusters.ORIGIN;
import static dev.praetor.migration.standby.TwoClusters.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.migration.settings.SettingsGuard;
import dev.praetor.migration.settings.SettingsPreflight;
import dev.praetor.migration.settings.SettingsSources;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.settings.SettingsReport;
import dev.praetor.model.settings.SettingsReportCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.protocol.KvMethods;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.CallBodies;
import dev.praetor.server.members.ServerMember;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the guard and the preflight against a server with ACLs that deny by default, and without TLS. */
final class StandbySettingsTest {
    private static final Map<String, String> MATCHING = Map.of(
            "datacenter", "\"dc1\"",
            "primary_datacenter", "\"dc1\"",
            "acl.enabled", "true",
            "acl.default_policy", "\"deny\"",
            "acl.down_policy", "\"deny\"",
            "acl.enable_key_list_policy", "false",
            "tls.internal_rpc.verify_incoming", "false",
            "auto_encrypt.allow_tls", "false",
            "peering.enabled", "true",
            "session_ttl_min", "\"10s\"");

    private final TwoClusters clusters = new TwoClusters(true);
    private final Agent agent = new Agent();

    private static final class Agent implements SettingsSources, SettingsGuard.Listener {
        private final Map<String, String> own = new HashMap<>(MATCHING);
        private final List<String> stops = new ArrayList<>();
        private boolean approved;
        private boolean portResponds = true;
        private String objection = "";
        private Map<String, String> reported = Map.of();

        @Override
        public Map<String, String> own() {
            return own;
        }

        @Override
        public boolean acceptsPlaintext(ServerAddress server) throws IOException {
            if (!portResponds) {
                throw new IOException("timed out");
            }
            return true;
        }

        @Override
        public boolean consulHasPeering(String token) {
            return true;
        }

        @Override
        public Map<String, String> reportedBy(ServerMember server, String token) {
            return reported;
        }

        @Override
        public void approve() {
            approved = true;
        }

        @Override
        public void objects(String setting) {
            objection = setting;
        }

        @Override
        public void stop(String reason) {
            stops.add(reason);
        }
    }

    @AfterEach
    void stop() {
        clusters.close();
    }

    private SettingsGuard guard() {
        return new SettingsGuard(clusters.standby(1), agent, agent, clusters.clock, clusters.timers, Runnable::run);
    }

    private boolean relaysAWrite() {
        var set = new KVSRequest(
                "", "set", new DirEntryBuilder().key(Bytes.of("a")).build(), new WriteRequest(ROOT));
        AtomicBoolean written = new AtomicBoolean();
        clusters.node(1)
                .calls()
                .call(KvMethods.APPLY.name(), CallBodies.encode(set, KvMethods.APPLY.requestCodec()), ORIGIN)
                .whenDone(outcome -> written.set(outcome instanceof Outcome.Success<byte[]>));
        clusters.timers.advance(Duration.ofSeconds(10));
        return written.get();
    }

    @Test
    void relaysOnlyAfterTheComparison() {
        SettingsGuard guard = guard();
        assertThat(relaysAWrite()).isFalse();
        assertThat(agent.approved).isFalse();

        guard.start();

        assertThat(relaysAWrite()).isTrue();
        assertThat(agent.approved).isTrue();
        assertThat(agent.stops).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        acl.enabled                      | false
        acl.default_policy               | "allow"
        acl.down_policy                  | "allow"
        tls.internal_rpc.verify_incoming | true
        """)
    void aHarmfulStandbyStaysHiddenAndStops(String setting, String value) {
        agent.own.put(setting, value);
        guard().start();

        assertThat(relaysAWrite()).isFalse();
        assertThat(agent.approved).isFalse();
        assertThat(agent.objection).isEqualTo(setting);
        assertThat(agent.stops)
                .singleElement()
                .asString()
                .contains(setting + " is " + MATCHING.get(setting) + " on the Consul server server-9, but " + value);
    }

    @Test
    void stopsRelayingWhenItsOwnSettingsChange() {
        guard().start();
        assertThat(relaysAWrite()).isTrue();

        agent.own.put("acl.default_policy", "\"allow\"");
        clusters.timers.advance(Duration.ofSeconds(1));

        assertThat(relaysAWrite()).isFalse();
    }

    @Test
    void waitsWhileASettingThatMayBeWeakerIsUnknown() {
        agent.portResponds = false;
        guard().start();
        assertThat(relaysAWrite()).isFalse();
        assertThat(agent.objection).isEqualTo("tls.internal_rpc.verify_incoming");

        agent.portResponds = true;

        assertThat(relaysAWrite()).isTrue();
        assertThat(agent.objection).isEmpty();
        assertThat(agent.stops).isEmpty();
    }

    @Test
    void keepsRunningUnlessConsulIsInCharge() {
        CallHandler consul = Objects.requireNonNull(clusters.ports.get(CONSUL));
        clusters.ports.put(
                CONSUL,
                (method, body, origin) -> method.equals("Status.Leader")
                        ? Reply.of(CallBodies.encode("127.0.0.1:1", Codecs.STRING))
                        : consul.call(method, body, origin));
        agent.own.put("acl.default_policy", "\"allow\"");
        guard().start();

        assertThat(relaysAWrite()).isFalse();
        assertThat(agent.stops).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        primary_datacenter         | "dc0"
        acl.default_policy         | "allow"
        acl.down_policy            | "extend-cache"
        acl.enable_key_list_policy | true
        auto_encrypt.allow_tls     | true
        peering.enabled            | false
        session_ttl_min            | "11s"
        """)
    void thePreflightFindsADifferenceOnAFollower(String setting, String value) throws IOException {
        report(2, MATCHING);
        report(3, MATCHING);
        assertThat(preflight().level()).isEqualTo("ok");

        Map<String, String> changed = new HashMap<>(MATCHING);
        changed.put(setting, value);
        report(3, changed);

        assertThat(preflight().level()).isEqualTo("fail");
        assertThat(preflight().message())
                .isEqualTo(setting + " is " + MATCHING.get(setting) + " on server-9, but " + value + " on server-3");
    }

    /** This server's {@code Intention.Check} denies in every row, and must not overrule the report or replace it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "allow" | "allow" | ok   | match
        "allow" | "deny"  | fail | default_intention_policy is "allow" on server-9
        "deny"  | "allow" | fail | default_intention_policy is "deny" on server-9
                | "deny"  | warn | unknown: default_intention_policy
                | "allow" | fail | may admit callers that Consul denies
        """)
    void thePreflightTakesTheIntentionPolicyOnlyFromAReport(
            @Nullable String consul, String own, String level, String message) throws IOException {
        agent.reported = consul == null ? Map.of() : Map.of("default_intention_policy", consul);
        agent.own.putAll(Map.of("connect.enabled", "true", "default_intention_policy", own));
        report(2, agent.own);
        report(3, agent.own);

        Finding finding = preflight();

        assertThat(finding.level()).isEqualTo(level);
        assertThat(finding.message()).contains(message);
    }

    @Test
    void thePreflightNeedsEveryStandbysSettings() {
        report(2, MATCHING);
        clusters.ports.put(3, (method, _, _) -> Reply.failed(new RpcException("rpc: can't find method " + method)));

        assertThatThrownBy(this::preflight).hasMessageContainingAll("server-3", "same release");
    }

    @Test
    void everyStandbyNeedsTheVaultFiles() throws IOException {
        var preflight =
                new SettingsPreflight(clusters.context(1), clusters.standby(1).consul(), agent);
        report(2, SettingsReport.EMPTY.withVault(7, false));
        report(3, SettingsReport.EMPTY.withVault(7, false));
        preflight.requireVaultFiles(7, ROOT);

        // The first report is about the state before the copy.
        CallHandler behind = Objects.requireNonNull(clusters.ports.get(3));
        clusters.ports.put(3, (method, body, origin) -> {
            report(3, SettingsReport.EMPTY.withVault(8, true));
            return behind.call(method, body, origin);
        });
        report(2, SettingsReport.EMPTY.withVault(8, false));

        FutureTask<Boolean> check = new FutureTask<>(() -> {
            preflight.requireVaultFiles(8, ROOT);
            return true;
        });
        Thread.startVirtualThread(check);
        await().until(() -> {
            clusters.timers.advance(Duration.ofMillis(100));
            return check.isDone();
        });

        assertThatThrownBy(check::get).hasMessageContaining("server-3 cannot use the files of the Vault CA");
    }

    private void report(int port, Map<String, String> values) {
        report(port, new SettingsReport(values, null, null, false));
    }

    private void report(int port, SettingsReport settings) {
        byte[] report = CallBodies.encode(settings, SettingsReportCodec.INSTANCE);
        clusters.ports.put(
                port,
                (method, body, origin) -> method.equals(RecoveryMethods.SETTINGS.name())
                        ? Reply.of(report)
                        : clusters.node(port).calls().call(method, body, origin));
    }

    private Finding preflight() throws IOException {
        ConsulServers consul = clusters.standby(1).consul();
        return new SettingsPreflight(clusters.context(1), consul, agent).check(consul.members(), ROOT, false);
    }
}
