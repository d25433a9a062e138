package dev.praetor.interop.xds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls through Envoy between two IPv6-only network namespaces. Needs root, because the rules tell users apart. */
@Tag("slow")
final class TransparentProxyTest {

    private static final List<String> UNSHARE = List.of("unshare", "-npf", "--mount-proc", "--kill-child");

    @TempDir
    private Path directory;

    private ExternalProgram.Result runIsolated(String... command) {
        return ExternalProgram.runToExit(
                Duration.ofMinutes(6),
                directory,
                AgentEnvironment.INHERITED,
                Stream.concat(UNSHARE.stream(), Stream.of(command)).toList());
    }

    @Test
    void callsVirtualIpsBetweenIpv6OnlyNamespaces() {
        List.of("unshare", "nsenter", "setpriv", "ip", "nft", "ip6tables", "curl", "python3")
                .forEach(ExternalProgram::require);
        Prerequisites.assume(
                runIsolated(
                                        "sh",
                                        "-c",
                                        "ip link add type veth && nft add table inet t && ip link set lo up"
                                                + " && ip addr add fd00::1 dev lo")
                                .status()
                        == 0,
                "needs a machine that allows containers with IPv6 and nftables");
        Path script = Executable.root().resolve("tests/end-to-end/src/test/resources/mesh/transparent-ipv6.sh");

        assertThat(runIsolated("bash", script.toString(), Executable.path(), EnvoyBinary.path())
                        .assertSuccess())
                .contains("PASSED");
    }
}
