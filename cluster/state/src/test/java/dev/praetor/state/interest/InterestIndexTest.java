package dev.praetor.state.interest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.state.Machine;
import dev.praetor.state.system.MarkKind;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Scope;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which changes wake which subscriptions (semantics.md rows 1.9 and 1.10). */
class InterestIndexTest {

    private final Machine machine = new Machine();
    private final InterestIndex<String> index = new InterestIndex<>();

    @Test
    void keyTouchesItselfAndAllItsPrefixes() {
        index.add(new Interest.Key(Scope.LOCAL, Bytes.of("a/b")), "key");
        index.add(new Interest.Key(Scope.LOCAL, Bytes.of("a")), "other key");
        index.add(new Interest.Prefix(Scope.LOCAL, Bytes.of("")), "all");
        index.add(new Interest.Prefix(Scope.LOCAL, Bytes.of("a/")), "prefix");
        index.add(new Interest.Prefix(Scope.LOCAL, Bytes.of("a/b")), "same");
        index.add(new Interest.Prefix(Scope.LOCAL, Bytes.of("a/b/")), "deeper");
        index.add(new Interest.Table(Scope.LOCAL, "kvs"), "table");
        machine.key("set", "a/b", "v");
        assertThat(index.touchedBy(machine.changes()))
                .containsExactlyInAnyOrder("key", "all", "prefix", "same", "table");
        machine.key("set", "a/b", "v");
        assertThat(index.touchedBy(machine.changes())).isEmpty();
    }

    @Test
    void nodeAndItsChecksTouchEveryServiceOnIt() {
        machine.register("n", Machine.service("1", "Web").build());
        machine.register("n", Machine.service("2", "db").build());
        machine.register("m", Machine.service("1", "api").build());
        for (String name : List.of("web", "db", "api")) {
            index.add(new Interest.Service(Scope.LOCAL, name), name);
        }
        index.add(new Interest.Node(Scope.LOCAL, "n"), "node");
        machine.register(Machine.node("n").address("10.9.9.9").build());
        assertThat(index.touchedBy(machine.changes())).containsExactlyInAnyOrder("web", "db", "node");
        machine.register(Machine.node("n")
                .address("10.9.9.9")
                .checks(List.of(Machine.check("c", "").build()))
                .build());
        assertThat(index.touchedBy(machine.changes())).containsExactlyInAnyOrder("web", "db", "node");
        machine.register(Machine.node("n")
                .address("10.9.9.9")
                .checks(List.of(Machine.check("d", "").serviceId("2").build()))
                .build());
        assertThat(index.touchedBy(machine.changes())).containsExactlyInAnyOrder("db", "node");
        machine.deregister("n", "", "");
        assertThat(index.touchedBy(machine.changes())).containsExactlyInAnyOrder("web", "db", "node");
    }

    @Test
    void reapingWakesNoSubscription() {
        machine.key("set", "k", "v");
        machine.key("delete", "k", "");
        machine.register("n", Machine.service("1", "web").build());
        machine.deregister("n", "", "");
        index.add(new Interest.Prefix(Scope.LOCAL, Bytes.EMPTY), "all keys");
        index.add(new Interest.Service(Scope.LOCAL, "web"), "web");
        index.add(new Interest.Node(Scope.LOCAL, "n"), "node");
        index.add(MarkKind.SERVICE_NAMES.interest(Scope.LOCAL, ""), "names");
        machine.reap(machine.index());
        assertThat(machine.changes().isEmpty()).isFalse();
        assertThat(index.touchedBy(machine.changes())).isEmpty();
    }

    @Test
    void removedSubscriptionIsNotFound() {
        Interest interest = new Interest.AnyOf(List.of(
                new Interest.Key(Scope.LOCAL, Bytes.of("k")),
                new Interest.Prefix(Scope.LOCAL, Bytes.of("k")),
                new Interest.Table(Scope.LOCAL, "kvs")));
        index.add(interest, "one");
        index.add(interest, "two");
        index.remove(interest, "one");
        machine.key("set", "k", "v");
        assertThat(index.touchedBy(machine.changes())).containsExactly("two");
        index.remove(interest, "two");
        index.remove(interest, "two");
        assertThat(index.touchedBy(machine.changes())).isEmpty();
        assertThat(index.all()).isEmpty();
    }
}
