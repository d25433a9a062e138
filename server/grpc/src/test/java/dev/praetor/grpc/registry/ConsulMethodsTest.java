package dev.praetor.grpc.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.time.SleepingTimers;
import dev.praetor.grpc.support.GuardedNode;
import dev.praetor.protocol.AllMethods;
import dev.praetor.server.ServerNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the methods that Consul's agents call (wire-rpc.md section 5.2) with those on the server port. */
final class ConsulMethodsTest {

    @Test
    void servesEveryMethodThatAgentsCall() throws IOException {
        List<String> called = methodsIn("|Service|Methods|");
        assertThat(called).hasSizeGreaterThan(100).doesNotHaveDuplicates();
        assertThat(served()).containsAll(called);
    }

    @Test
    void servesNoMethodThatIsListedAsMissing() throws IOException {
        assertThat(served()).doesNotContainAnyElementsOf(methodsIn("|Service|Methods|Why Praetor lacks them|"));
    }

    private static Set<String> served() {
        Set<String> names = new HashSet<>();
        AllMethods.list().forEach(method -> names.add(method.name()));
        try (SleepingTimers timers = new SleepingTimers("test-timers");
                ServerNode node = GuardedNode.start(timers)) {
            names.addAll(ServerMethods.of(node, true, (_, _, method) -> method).names());
        }
        return names;
    }

    /** Returns the full names in the table with this header. The names of gRPC services contain dots. */
    private static List<String> methodsIn(String header) throws IOException {
        Path page = Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
                .map(directory -> directory.resolve("docs/internals/consul/wire-rpc.md"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow();
        List<String> lines = Files.readAllLines(page);
        assertThat(lines).contains(header);
        List<String> names = new ArrayList<>();
        for (int row = lines.indexOf(header) + 2; lines.get(row).startsWith("|"); row++) {
            String[] cells = lines.get(row).split("\\|", -1);
            for (String method : cells[2].split(", ", -1)) {
                names.add(cells[1] + (cells[1].contains(".") ? "/" : ".") + method);
            }
        }
        return names;
    }
}
