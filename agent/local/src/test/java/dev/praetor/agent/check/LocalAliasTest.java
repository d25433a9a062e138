package dev.praetor.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.local.CheckTypes;
import dev.praetor.agent.local.LocalCheck;
import dev.praetor.agent.local.LocalService;
import dev.praetor.agent.local.LocalState;
import dev.praetor.agent.local.Origin;
import dev.praetor.base.time.ManualClock;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Alias checks that mirror other alias checks. */
class LocalAliasTest {

    private final LocalState state = new LocalState();
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    private final AliasTriggers triggers = new AliasTriggers(state);

    LocalAliasTest() {
        for (String id : List.of("a", "b", "c")) {
            LocalService service =
                    new LocalService(new NodeServiceBuilder().id(id).service(id).build(), "", Origin.API);
            state.update(snapshot -> snapshot.with(service));
        }
    }

    private LocalCheck add(String id, String service, String fields) {
        LocalCheck defined = CheckTypes.local(fields);
        HealthCheck row = HealthCheckBuilder.from(defined.check())
                .checkId(id)
                .name(id)
                .serviceId(service)
                .build();
        LocalCheck check = new LocalCheck(row, defined.type(), "", Origin.API, null);
        state.update(snapshot -> snapshot.with(check));
        return check;
    }

    private void alias(String id, String service, String target) {
        LocalCheck check = add(id, service, "\"AliasService\":\"" + target + "\"");
        new LocalAlias(check, state, triggers, new CheckResultWriter(state, new ManualClock(), false), tasks::add)
                .start();
    }

    private void report(String id, String status) {
        state.update(snapshot -> snapshot.with(snapshot.check(id).with(status, "o", null)));
    }

    /** Returns the distinct results of some checks, once they have stopped changing. */
    private List<String> results(String... ids) {
        for (int run = 0; !tasks.isEmpty(); run++) {
            assertThat(run).as("evaluations").isLessThan(100);
            tasks.remove().run();
        }
        return List.of(ids).stream()
                .map(id -> state.snapshot().check(id).check())
                .map(check -> check.status() + " " + check.output())
                .distinct()
                .toList();
    }

    @Test
    void aChangeWakesOnlyTheAliasesThatReadIt() {
        add("of-a", "a", "\"TTL\":\"1h\"");
        add("of-b", "b", "\"TTL\":\"1h\"");
        alias("mirror-a", "c", "a");
        alias("mirror-b", "c", "b");
        results("mirror-a");

        report("of-a", "passing");
        assertThat(tasks).hasSize(1);
        assertThat(results("mirror-a").getFirst()).startsWith("passing");

        state.update(snapshot -> snapshot.withoutCheck("of-b"));
        assertThat(tasks).hasSize(1);
        assertThat(results("mirror-b").getFirst()).startsWith("passing");
    }

    @Test
    void aliasesThatMirrorEachOtherAreSuspectOnlyAsLongAsTheirCause() {
        add("of-a", "a", "\"TTL\":\"1h\"");
        report("of-a", "passing");
        alias("one", "", "a");
        alias("two", "", "b");

        for (String reason : new String[] {"closed", null}) {
            state.update(snapshot -> snapshot.with(snapshot.check("of-a").suspect(reason)));
            assertThat(results("one", "two")).singleElement().asString().startsWith("passing");
            assertThat(state.snapshot().checks().keySet().stream().filter(id -> id.startsWith("_suspect:")))
                    .hasSize(reason == null ? 0 : 3);
        }
    }

    @Test
    void doesNotCountItself() {
        add("ttl", "a", "\"TTL\":\"1h\",\"Status\":\"passing\"");
        alias("self", "", "a");
        assertThat(results("self")).containsExactly("passing All checks passing.");
    }

    @Test
    void twoNodeChecksDoNotKeepEachOtherCritical() {
        add("ttl", "a", "\"TTL\":\"1h\"");
        alias("p", "", "a");
        alias("q", "", "b");
        report("ttl", "critical");
        assertThat(results("p", "q")).containsExactly("critical Aliased check \"ttl\" failing: o");
        report("ttl", "passing");
        assertThat(results("p", "q")).containsExactly("passing All checks passing.");
    }

    @Test
    void aCycleOfServicesSharesEachFailureAndRecovers() {
        add("ttl", "c", "\"TTL\":\"1h\"");
        alias("ab", "a", "b");
        alias("bc", "b", "c");
        alias("ca", "c", "a");
        report("ttl", "warning");
        assertThat(results("ab", "bc", "ca")).containsExactly("warning Aliased check \"ttl\" failing: o");
        report("ttl", "passing");
        assertThat(results("ab", "bc", "ca")).containsExactly("passing All checks passing.");
    }

    @Test
    void aChainFailsIfItsLastServiceIsMissing() {
        alias("ab", "a", "b");
        alias("bd", "b", "d");
        assertThat(results("ab"))
                .singleElement()
                .asString()
                .startsWith("critical")
                .contains("Service d could not");
    }

    @Test
    void anAliasOfAnotherNodeCountsLikeAnyCheck() {
        add("far", "b", "\"AliasNode\":\"far\"");
        alias("ab", "a", "b");
        report("far", "critical");
        assertThat(results("ab")).containsExactly("critical Aliased check \"far\" failing: o");
    }
}
