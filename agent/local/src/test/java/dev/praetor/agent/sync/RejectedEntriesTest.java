package dev.praetor.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.local.CheckTypes;
import dev.praetor.agent.local.Done;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.agent.local.Origin;
import dev.praetor.agent.local.Registrar;
import dev.praetor.agent.local.RejectedEntry;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.Seed;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.state.catalog.CatalogLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Entries fail independently, also with servers that accept no health reports. {@code HealthReportsTest} covers those that
 * do. Time passes only on request.
 */
class RejectedEntriesTest extends SyncFixture {

    private static final String FULL = "State store quota exceeded: 1 GiB";
    private static final List<String> REJECTIONS = List.of("Invalid service address", "Permission denied", FULL);
    private static final int BAD_PORT = 13;

    private final Registrar registrar = newRegistrar();

    @BeforeEach
    void start() {
        antiEntropy.start(
                List.of(), registrar::deregisterService, registrar::applyMaintenance, registrar::passedWithin);
        register("web", 80);
    }

    private void register(String id, long port) {
        register(id, port, "p" + port);
    }

    private void register(String id, long port, String tag) {
        Map<String, ?> check = Map.of("id", id, "ttl", "1h", "status", "passing");
        Map<String, ?> service = Map.of("name", id, "port", port, "tags", List.of(tag), "check", check);
        assertThat(errorOf(registrar.registerService(ConfiguredDefinitions.service(service), "", Origin.API, false)))
                .isEmpty();
    }

    private void addCheck(String status, String token) {
        String fields = "\"TTL\":\"1h\",\"ServiceID\":\"web\",\"Status\":\"" + status + "\"";
        assertThat(errorOf(registrar.registerCheck(CheckTypes.definition(fields), token, Origin.API)))
                .isEmpty();
    }

    private static String errorOf(Reply<Done> reply) {
        List<String> errors = new ArrayList<>();
        reply.whenDone(outcome ->
                errors.add(outcome instanceof Outcome.Failure<Done>(Throwable cause) ? cause.getMessage() : ""));
        return errors.getFirst();
    }

    private void report(String id, String status) {
        Long since = status.equals("critical") ? Long.valueOf(0) : null;
        local.update(snapshot -> snapshot.with(snapshot.check(id).with(status, status, since)));
    }

    private void reject(String error, Predicate<RegisterRequest> rejected) {
        catalog.rejection = request -> rejected.test(request) ? error : "";
    }

    private void rejectBadPort(String error) {
        reject(error, request -> request.service() != null && request.service().port() == BAD_PORT);
    }

    private void rejectCheck(String error, String id) {
        reject(
                error,
                request -> CatalogLimits.requestChecks(request).stream()
                        .anyMatch(check -> check.checkId().equals(id)));
    }

    @ParameterizedTest
    @FieldSource("REJECTIONS")
    void aRejectedServiceDelaysNoOtherEntryAndIsNotRepeatedForThem(String error) {
        rejectBadPort(error);
        register("bad", BAD_PORT);
        report("web", "critical");
        report("bad", "critical");
        register("api", 81);
        assertThat(errorOf(registrar.nodeMaintenance(true, "", ""))).isEmpty();

        assertThat(catalog.services).containsOnlyKeys("web", "api");
        assertThat(catalog.checks).containsOnlyKeys("web", "api", "_node_maintenance");
        assertThat(catalog.checks.get("web").status()).isEqualTo("critical");
        assertThat(catalog.rejected).isEqualTo(1);
        assertThat(antiEntropy.rejected()).containsExactly(new RejectedEntry("service bad", "bad", error));
    }

    @Test
    void aServiceThatAlwaysBreaksTheConnectionDoesNotFreezeOthers() {
        rejectBadPort("rpc error making call: EOF");
        register("bad", BAD_PORT);
        report("web", "critical");
        assertThat(catalog.checks.get("web").status()).isEqualTo("critical");
    }

    @ParameterizedTest
    @FieldSource("REJECTIONS")
    void retriesAreBoundedAndSucceedOnceTheCauseIsGone(String error) {
        rejectBadPort(error);
        register("bad", BAD_PORT);
        timers.advance(Duration.ofHours(1));
        assertThat(catalog.rejected).isBetween(60, 126);
        assertThat(catalog.reads).isLessThan(62);

        catalog.rejection = _ -> "";
        timers.advance(Duration.ofMinutes(1));
        assertThat(catalog.checks).containsOnlyKeys("web", "bad");
        assertThat(antiEntropy.rejected()).isEmpty();
    }

    @Test
    void aDeregisteredServiceIsForgotten() {
        rejectBadPort("Invalid service address");
        register("bad", BAD_PORT);
        assertThat(errorOf(registrar.deregisterService("bad"))).isEmpty();
        assertThat(antiEntropy.rejected()).isEmpty();
        timers.advance(Duration.ofHours(1));
        assertThat(catalog.rejected).isEqualTo(1);
    }

    @ParameterizedTest
    @FieldSource("REJECTIONS")
    void aRejectedUpdateDoesNotFreezeTheChecksOfTheStoredService(String error) {
        reject(error, request -> request.service() != null);
        register("web", 80, "new");
        for (String status : List.of("critical", "passing")) {
            report("web", status);
            assertThat(catalog.checks.get("web").status()).isEqualTo(status);
        }
        assertThat(errorOf(registrar.serviceMaintenance("web", true, "", ""))).isEmpty();
        assertThat(catalog.checks).containsKey("_service_maintenance:web");
        assertThat(catalog.services.get("web").tags()).containsExactly("p80");
    }

    @ParameterizedTest
    @FieldSource("REJECTIONS")
    void aRejectedCheckDoesNotHoldBackItsServicesUpdate(String error) {
        rejectCheck(error, "x");
        addCheck("passing", "");
        register("web", 81);
        assertThat(catalog.services.get("web").port()).isEqualTo(81);
        assertThat(antiEntropy.rejected()).containsExactly(new RejectedEntry("check x", "web", error));
    }

    @ParameterizedTest
    @FieldSource("REJECTIONS")
    void aFailureThatCannotBeWrittenRemovesNothingAndEndsNoDrain(String error) {
        assertThat(errorOf(registrar.serviceMaintenance("web", true, "", ""))).isEmpty();
        rejectCheck(error, "x");
        addCheck("critical", "");
        report("x", "critical");
        assertThat(errorOf(registrar.serviceMaintenance("web", false, "", ""))).isEmpty();
        timers.advance(Duration.ofMinutes(10));
        assertThat(catalog.services).containsOnlyKeys("web");
        assertThat(catalog.checks).containsOnlyKeys("web", "_service_maintenance:web");

        catalog.rejection = _ -> "";
        timers.advance(Duration.ofMinutes(1));
        assertThat(catalog.checks).containsOnlyKeys("web", "x");
        assertThat(catalog.checks.get("x").status()).isEqualTo("critical");
    }

    @Test
    void anInstanceNeverAppearsWithoutAFailingCheckThatHasAnotherToken() {
        addCheck("critical", "other");
        catalog.deletedTokens.add("other");
        catalog.services.clear();
        catalog.checks.clear();
        List<Boolean> hadCheck = new ArrayList<>();
        catalog.onRegistered = () -> hadCheck.add(catalog.checks.containsKey("x"));
        timers.advance(Duration.ofMinutes(2));
        assertThat(hadCheck).containsExactly(true);
    }

    @Test
    void aServiceLendsNoTokenToACheckThatWouldReplaceAnother() {
        register("X", 81);
        catalog.deletedTokens.add("other");
        addCheck("critical", "other");
        report("x", "critical");
        timers.advance(Duration.ofMinutes(10));
        assertThat(catalog.checks).containsOnlyKeys("X", "web");

        catalog.services.remove("web");
        catalog.checks.remove("web");
        timers.advance(Duration.ofMinutes(2));
        assertThat(catalog.checks).containsOnlyKeys("X", "web");
    }

    @ParameterizedTest
    @FieldSource("REJECTIONS")
    void aRejectedDrainFailsUntilItTakesEffect(String error) {
        rejectCheck(error, "_node_maintenance");
        for (int call = 0; call < 2; call++) {
            assertThat(errorOf(registrar.nodeMaintenance(true, "", ""))).endsWith("check _node_maintenance: " + error);
        }
        catalog.rejection = _ -> "";
        assertThat(errorOf(registrar.nodeMaintenance(true, "", ""))).isEmpty();
        assertThat(catalog.checks).containsKey("_node_maintenance");
    }

    @ParameterizedTest
    @ValueSource(strings = {"No known Consul servers", "No cluster leader", "rpc error getting client: refused"})
    void aDrainDuringAnOutageSucceedsAndFollowsLater(String error) {
        catalog.failure = error;
        assertThat(errorOf(registrar.nodeMaintenance(true, "", ""))).isEmpty();
        assertThat(antiEntropy.rejected()).isEmpty();
        catalog.failure = null;
        timers.advance(Duration.ofSeconds(30));
        assertThat(catalog.checks).containsKey("_node_maintenance");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOldPortOfARejectedUpdateGetsFailuresButNoSuccesses(boolean unreadable) {
        catalog.filtering = unreadable;
        rejectBadPort(FULL);
        register("web", BAD_PORT);
        timers.advance(Duration.ofMinutes(2));
        for (String status : List.of("critical", "warning", "passing")) {
            report("web", status);
            assertThat(catalog.checks.get("web").status()).isEqualTo("critical");
        }
        assertThat(errorOf(registrar.serviceMaintenance("web", true, "", ""))).isEmpty();
        assertThat(catalog.checks).containsKey("_service_maintenance:web");

        catalog.rejection = _ -> "";
        timers.advance(Duration.ofMinutes(1));
        assertThat(catalog.services.get("web").port()).isEqualTo(BAD_PORT);
        assertThat(catalog.checks.get("web").status()).isEqualTo("passing");
    }

    @Test
    void anUnreadableServiceWithoutAValidTokenIsRemovedOnlyByItsDeregistration() {
        catalog.filtering = true;
        reject("ACL not found", _ -> true);
        timers.advance(Duration.ofMinutes(5));
        report("web", "critical");
        assertThat(catalog.services).containsOnlyKeys("web");
        assertThat(errorOf(registrar.deregisterService("web"))).isEmpty();
        assertThat(catalog.services).isEmpty();
    }

    @Test
    void aDeletedAgentTokenDoesNotFreezeHealthOrUndoOverriddenTags() {
        Map<String, ?> db = Map.of("name", "db", "port", 1, "enable_tag_override", true);
        Map<String, ?> moved = Map.of("name", "db", "port", 2, "enable_tag_override", true);
        assertThat(errorOf(registrar.registerService(ConfiguredDefinitions.service(db), "", Origin.API, false)))
                .isEmpty();
        catalog.denyingReads = true;
        timers.advance(Duration.ofMinutes(2));
        assertThat(errorOf(registrar.registerService(ConfiguredDefinitions.service(moved), "", Origin.API, false)))
                .isEmpty();
        report("web", "critical");
        assertThat(catalog.checks.get("web").status()).isEqualTo("critical");
        assertThat(catalog.services.get("db").port()).isEqualTo(1);

        catalog.denyingReads = false;
        timers.advance(Duration.ofSeconds(30));
        assertThat(catalog.services.get("db").port()).isEqualTo(2);
    }

    @Test
    void aRejectedUpdateOfTheNodeFreezesNothing() {
        reject("Invalid node metadata", request -> !request.skipNodeUpdate());
        antiEntropy.node(new NodeIdentity("id", "n", "dc1", "127.0.0.1", Map.of(), Map.of("k", "v"), null));
        report("web", "critical");
        assertThat(catalog.checks.get("web").status()).isEqualTo("critical");
        assertThat(antiEntropy.rejected())
                .extracting(RejectedEntry::description)
                .containsExactly("the node");
    }

    @Test
    void nothingIsWrittenToANodeThatBelongsToAnotherAgent() {
        catalog.node = NodeBuilder.from(catalog.node).id("other").build();
        reject("Node name n is reserved", request -> !request.skipNodeUpdate());
        timers.advance(Duration.ofMinutes(2));
        catalog.writes.clear();
        report("web", "critical");
        assertThat(errorOf(registrar.nodeMaintenance(true, "", ""))).endsWith("the node: Node name n is reserved");
        assertThat(catalog.writes).isEmpty();

        catalog.rejection = _ -> "";
        timers.advance(Duration.ofSeconds(31));
        assertThat(catalog.checks.get("web").status()).isEqualTo("critical");
    }

    @Test
    void everyListedInstanceHasItsCurrentHealthAfterEachRandomStep() {
        Random random = new Random(Seed.VALUE);
        for (int step = 0; step < 2_000; step++) {
            String id = "s" + random.nextInt(5);
            Map<String, String> before = new HashMap<>();
            catalog.checks.forEach((checkId, check) -> before.put(checkId, check.status()));
            rejectBadPort(REJECTIONS.get(random.nextInt(REJECTIONS.size())));
            if (local.snapshot().service(id) == null || random.nextInt(3) == 0) {
                register(id, BAD_PORT + random.nextInt(3));
            } else if (random.nextInt(5) == 0) {
                assertThat(errorOf(registrar.deregisterService(id))).isEmpty();
            } else {
                report(id, random.nextBoolean() ? "passing" : "critical");
            }
            timers.advance(Duration.ofSeconds(random.nextInt(3)));
            for (String listed : catalog.services.keySet()) {
                String status = local.snapshot().check(listed).check().status();
                boolean moved = local.snapshot().service(listed).service().port() == BAD_PORT;
                assertThat(catalog.checks.get(listed).status())
                        .as("seed %d, step %d", Seed.VALUE, step)
                        .isEqualTo(moved && before.getOrDefault(listed, "").equals("critical") ? "critical" : status);
            }
            assertThat(antiEntropy.rejected())
                    .extracting(RejectedEntry::serviceName)
                    .containsExactlyElementsOf(local.snapshot().services().values().stream()
                            .filter(service -> service.service().port() == BAD_PORT)
                            .map(service -> service.id())
                            .toList());
        }
    }
}
