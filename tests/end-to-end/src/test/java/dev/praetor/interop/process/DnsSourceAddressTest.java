package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DNS on all addresses responds from the address that was queried; {@code dig} drops any other response. */
final class DnsSourceAddressTest {

    private static final String SETUP = """
        ip link set lo up && ip addr add fd00::1/128 dev lo nodad && ip addr add fd00::2/128 dev lo nodad
        """;

    /** The third address is added while the agent runs, so its first query may be lost. */
    private static final String QUERIES = """
        "$1" agent -dev -node=n1 -client=:: >agent.log 2>&1 &
        agent=$!
        trap 'kill $agent; wait $agent' EXIT
        query() { dig "@$2" -b "$1" -p 8600 +short +time=$3 +tries=$4 n1.node.consul A; }
        until query ::1 ::1 1 1 | grep -q '^127.0.0.1$'; do kill -0 $agent || exit 1; sleep 0.1; done
        echo "first $(query fd00::2 fd00::1 20 1)"
        echo "second $(query fd00::1 fd00::2 20 1)"
        echo "ipv4 $(query 127.0.0.3 127.0.0.2 20 1)"
        ip addr add fd00::3/128 dev lo nodad
        echo "added $(query fd00::1 fd00::3 1 30 | tail -n 1)"
        """;

    @TempDir
    private Path directory;

    private ExternalProgram.Result runInNetworkNamespace(String script) {
        return ExternalProgram.runToExit(
                Duration.ofMinutes(3),
                directory,
                Map.of(),
                List.of("unshare", "-rn", "sh", "-c", script, "sh", Executable.path()));
    }

    @Test
    void respondsFromEachIpv6AddressOfTheHost() {
        List.of("unshare", "ip", "dig").forEach(ExternalProgram::require);
        assumeTrue(runInNetworkNamespace(SETUP).status() == 0, "network namespaces with IPv6 are not available");

        assertThat(runInNetworkNamespace(SETUP + QUERIES).output().lines())
                .contains("first 127.0.0.1", "second 127.0.0.1", "ipv4 127.0.0.1", "added 127.0.0.1");
    }
}
