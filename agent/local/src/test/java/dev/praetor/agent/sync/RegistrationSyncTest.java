package dev.praetor.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.acl.AgentToken;
import dev.praetor.agent.check.CheckFactory;
import dev.praetor.agent.check.RunningChecks;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.AclKeys;
import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.local.CheckTypes;
import dev.praetor.agent.local.DefinitionStore;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.LocalChange;
import dev.praetor.agent.local.LocalProxies;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.Registrar;
import dev.praetor.agent.local.SidecarSettings;
import dev.praetor.agent.local.StoreChange;
import dev.praetor.agent.local.StoredDefinitions;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.check.CheckSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the catalog gets from registrations when tokens are rotated, tags change or the disk fails. */
class RegistrationSyncTest extends SyncFixture {

    private final SlowDisk disk = new SlowDisk();
    private final Registrar registrar = newRegistrar(
            disk,
            new SidecarSettings(
                    SidecarSettings.DEFAULTS.sidecarPorts(), SidecarSettings.DEFAULTS.exposePorts(), false, false));
    private final List<Boolean> succeeded = new ArrayList<>();

    private static final class SlowDisk implements DefinitionStore {
        final Deque<PendingReply<Done>> pending = new ArrayDeque<>();
        final List<StoreChange> changes = new ArrayList<>();
        boolean slow;

        @Override
        public Reply<Done> write(List<StoreChange> written) {
            changes.addAll(written);
            if (!slow) {
                return Reply.of(Done.DONE);
            }
            pending.add(new PendingReply<>());
            return pending.getLast();
        }

        void finishNext(boolean success) {
            slow = false;
            pending.remove()
                    .complete(
                            success
                                    ? new Outcome.Success<>(Done.DONE)
                                    : new Outcome.Failure<>(new IOException("full")));
        }

        @Override
        public StoredDefinitions load() {
            return NONE.load();
        }
    }

    @BeforeEach
    void start() {
        antiEntropy.start(
                List.of(), registrar::deregisterService, registrar::applyMaintenance, registrar::passedWithin);
        catalog.writes.clear();
    }

    private void call(Reply<Done> reply) {
        reply.whenDone(outcome -> succeeded.add(outcome instanceof Outcome.Success<Done>));
    }

    private Reply<Done> web(String tag, String token, boolean replaceChecks) {
        return registrar.registerService(
                ConfiguredDefinitions.service(Map.of("name", "web", "tags", List.of(tag))),
                token,
                Origin.API,
                replaceChecks);
    }

    private void registerWithCheck(String token) {
        call(web("v1", token, false));
        call(registrar.registerCheck(
                CheckTypes.definition("\"TTL\":\"1h\",\"ServiceID\":\"web\",\"Status\":\"passing\""),
                token,
                Origin.API));
        catalog.writes.clear();
        succeeded.clear();
    }

    private void report(String status) {
        local.update(snapshot -> snapshot.with(snapshot.check("x").with(status, status, null)));
    }

    /** Earlier releases stored the default token with the registration. */
    @ParameterizedTest
    @CsvSource({"''", "old"})
    void followsARotatedDefaultToken(String stored) throws IOException {
        tokens.set(AgentToken.AGENT, "agent");
        tokens.set(AgentToken.DEFAULT, "old");
        registerWithCheck(stored);
        tokens.set(AgentToken.DEFAULT, "new");
        catalog.deletedTokens.add("old");
        report("critical");
        report("passing");
        assertThat(catalog.writes).containsExactly("+check x critical", "+check x passing");
        assertThat(catalog.tokens).endsWith("new").doesNotContain("agent");
    }

    @Test
    void keepsSyncingAfterAReloadHasDroppedTheDefaultToken() throws IOException {
        tokens.set(AgentToken.DEFAULT, "unsaved");
        registerWithCheck(tokens.transientDefault());
        tokens.load(Settings.DEFAULTS.with(AclKeys.DEFAULT_TOKEN, "configured"));
        assertThat(tokens.transientDefault()).isEmpty();
        report("critical");
        assertThat(catalog.writes).containsExactly("+check x critical");
        assertThat(catalog.tokens).endsWith("unsaved");
    }

    @Test
    void aDeletedTokenInAFileIsNotReplaced() throws IOException {
        tokens.set(AgentToken.DEFAULT, "default");
        catalog.deletedTokens.add("own");
        call(registrar.reconfigure(
                List.of(ConfiguredDefinitions.service(Map.of("name", "web", "token", "own"))), List.of()));
        assertThat(catalog.tokens).endsWith("own");
        assertThat(catalog.services).isEmpty();
    }

    @Test
    void aProxyWithoutATokenFollowsTheDefaultToken() throws IOException {
        List<String> seen = new ArrayList<>();
        new LocalProxies(local, tokens::ofRequests)
                .watch("web-sidecar-proxy", proxy -> proxy.ifPresent(each -> seen.add(each.token())));
        tokens.set(AgentToken.DEFAULT, "old");
        registerWithSidecar();
        tokens.set(AgentToken.DEFAULT, "new");
        local.announce(new LocalChange(Set.of("web-sidecar-proxy"), Set.of()));
        assertThat(seen).containsExactly("old", "new");
    }

    private void registerWithSidecar() {
        call(registrar.registerService(
                ConfiguredDefinitions.service(Map.of("name", "web", "connect", Map.of("sidecar_service", Map.of()))),
                "",
                Origin.API,
                false));
    }

    @Test
    void aDeniedServiceIsSyncedOnceItHasANewToken() {
        catalog.deletedTokens.add("old");
        call(web("v1", "old", false));
        assertThat(catalog.services).isEmpty();
        call(web("v1", "new", false));
        assertThat(catalog.services).containsOnlyKeys("web");
    }

    @Test
    void maintenanceReturnsAfterARestore() {
        call(web("v1", "app", false));
        call(registrar.serviceMaintenance("web", true, "", "operator"));
        call(registrar.nodeMaintenance(true, "", "operator"));
        catalog.checks.clear();
        antiEntropy.onRestore();
        timers.advance(Duration.ofMillis(10));
        assertThat(catalog.checks).containsOnlyKeys("_service_maintenance:web", "_node_maintenance");
        assertThat(catalog.leaderReads).isEqualTo(1);
    }

    @Test
    void nodeMaintenanceReturnsToTheCatalogBeforeTheInstances() {
        call(web("v1", "app", false));
        call(registrar.nodeMaintenance(true, "", ""));
        catalog.services.clear();
        catalog.checks.clear();
        catalog.writes.clear();
        antiEntropy.onRestore();
        timers.advance(Duration.ofMillis(10));
        assertThat(catalog.writes).containsSubsequence("+check _node_maintenance ", "+service web");
    }

    @Test
    void aSeparateCheckFollowsTheTagsOfItsService() {
        registerWithCheck("");
        call(web("v2", "", false));
        assertThat(local.snapshot().check("x").check().serviceTags()).containsExactly("v2");
        assertThat(catalog.checks.get("x").serviceTags()).containsExactly("v2");
        assertThat(catalog.checks.get("x").status()).isEqualTo("passing");
    }

    @Test
    void aCheckIsNotWrittenAheadOfItsChangedService() {
        registerWithCheck("");
        RemoteView before =
                new RemoteView(true, List.copyOf(catalog.services.values()), List.copyOf(catalog.checks.values()));
        call(web("v2", "", false));
        SyncPlan plan = SyncPlan.of(
                local.snapshot(),
                before,
                new LocalChange(Set.of(), Set.of("x")),
                new SyncPlan.Rules(_ -> false, _ -> false, _ -> SyncPlan.Standing.FRESH));
        assertThat(plan.stages().stream().flatMap(List::stream))
                .containsExactly(new SyncStep.PushService(
                        local.snapshot().service("web"), local.snapshot().checksOf("web")));
    }

    @Test
    void anUnsavedRegistrationIsNeverPublishedEvenIfItsCallerIsGone() {
        disk.slow = true;
        web("v1", "", false).cancel();
        timers.advance(Duration.ofMinutes(2));
        disk.finishNext(false);
        assertThat(local.snapshot().services()).isEmpty();
        assertThat(catalog.writes).isEmpty();
        assertThat(disk.changes).endsWith(new StoreChange.DropService("web"));
    }

    @Test
    void aFailedReplacementKeepsTheOldChecksAndTheirFiles() {
        registerWithCheck("");
        disk.slow = true;
        call(web("v2", "", true));
        disk.finishNext(false);
        assertThat(succeeded).containsExactly(false);
        assertThat(local.snapshot().check("x").check()).isEqualTo(catalog.checks.get("x"));
        assertThat(catalog.writes).isEmpty();
        assertThat(disk.changes).doesNotContain(new StoreChange.DropCheck("x"));

        call(web("v2", "", true));
        assertThat(catalog.writes).containsExactly("+service web", "-check x");
        assertThat(disk.changes).endsWith(new StoreChange.DropCheck("x"));
    }

    @Test
    void healthIsSyncedWhileARegistrationWaitsForTheDisk() {
        registerWithCheck("");
        disk.slow = true;
        call(web("v2", "", false));
        report("critical");
        assertThat(catalog.writes).containsExactly("+check x critical");
        disk.finishNext(true);
        assertThat(catalog.checks.get("x").serviceTags()).containsExactly("v2");
    }

    @ParameterizedTest
    @CsvSource({"false,false,v1", "true,false,v2", "false,true,v3", "true,true,v3"})
    void theLastSavedOfOverlappingRegistrationsWins(boolean first, boolean second, String tag) {
        registerWithCheck("");
        disk.slow = true;
        call(web("v2", "", false));
        call(web("v3", "", false));
        disk.finishNext(first);
        disk.finishNext(second);
        assertThat(succeeded).containsExactly(first, second);
        assertThat(local.snapshot().service("web").service().tags()).containsExactly(tag);
        assertThat(catalog.services.get("web").tags()).containsExactly(tag);
    }

    @Test
    void anUndoDoesNotBringBackADeregisteredService() {
        registerWithCheck("");
        disk.slow = true;
        call(web("v2", "", true));
        call(registrar.deregisterService("web"));
        disk.finishNext(false);
        disk.finishNext(false);
        assertThat(local.snapshot().services()).isEmpty();
        assertThat(local.snapshot().checks()).isEmpty();
        assertThat(catalog.services).isEmpty();
    }

    @Test
    void anAliasDoesNotRevealAnUnsavedRegistration() {
        registerWithCheck("");
        report("critical");
        call(registrar.registerCheck(
                CheckTypes.definition("\"ID\":\"alias\",\"AliasService\":\"web\""), "", Origin.API));
        CheckFactory factory = new CheckFactory(
                CheckSettings.DEFAULTS,
                NODE,
                local,
                disk,
                catalog,
                tokens::ofRequests,
                tokens::ofAgent,
                timers,
                clock,
                Runnable::run,
                new Random(1));
        new RunningChecks(CheckSettings.DEFAULTS, factory)
                .start(local.snapshot().check("alias"));
        disk.slow = true;
        call(web("v1", "", true));
        assertThat(catalog.checks.get("alias").status()).isEqualTo("critical");
        disk.finishNext(true);
        assertThat(catalog.checks.get("alias").status()).isEqualTo("passing");
    }

    @Test
    void aNodeWithAFullDiskCanBeDrained() {
        disk.slow = true;
        call(registrar.nodeMaintenance(true, "", ""));
        disk.finishNext(false);
        assertThat(succeeded).containsExactly(true);
        assertThat(catalog.checks).containsOnlyKeys("_node_maintenance");
    }
}
