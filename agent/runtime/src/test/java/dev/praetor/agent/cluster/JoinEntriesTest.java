package dev.praetor.agent.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.cluster.ServerAddresses.Resolved;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JoinEntriesTest {

    private final Map<String, List<InetSocketAddress>> dns = new HashMap<>();
    private final Set<InetSocketAddress> tried = new HashSet<>();
    private final JoinEntries entries = new JoinEntries(
            names -> new Resolved(dns.getOrDefault(names.getFirst(), List.of()), List.of()), (removed, added) -> {
                removed.forEach(tried::remove);
                tried.addAll(added);
            });

    private static List<InetSocketAddress> ports(int... ports) {
        return IntStream.of(ports).mapToObj(InetSocketAddress::new).toList();
    }

    private void join(String name, int... ports) {
        dns.put(name, ports(ports));
        entries.add(List.of(name), () -> {});
    }

    @Test
    void newAddressesReplaceOnlyThoseThatNoEntryHasAnyMore() {
        join("lb", 1, 2, 3);
        join("server", 3);
        dns.put("lb", ports(2, 4));
        entries.refresh();
        assertThat(tried).containsExactlyInAnyOrderElementsOf(ports(2, 3, 4));
    }

    @Test
    void nameKeepsItsAddressesWhileDnsFails() {
        join("lb", 1, 2);
        dns.clear();
        entries.refresh();
        assertThat(tried).containsExactlyInAnyOrderElementsOf(ports(1, 2));
        dns.put("lb", ports(3));
        entries.refresh();
        assertThat(tried).containsExactlyElementsOf(ports(3));
    }

    @Test
    void dropsTheOldestEntry() {
        IntStream.rangeClosed(0, JoinEntries.MAX_ENTRIES).forEach(number -> join("server" + number, number));
        assertThat(tried).hasSize(JoinEntries.MAX_ENTRIES).doesNotContainAnyElementsOf(ports(0));
    }
}
