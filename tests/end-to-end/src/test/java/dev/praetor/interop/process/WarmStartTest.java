package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the mechanisms that make a server fast from its first request. {@code bench} measures the actual speed. */
@Tag("slow")
@Tag("soak")
final class WarmStartTest {

    @TempDir
    private Path directory;

    /** The JVM loads every cached class at startup, including classes that a single server never uses. */
    @Test
    void cacheIncludesCertificatesLoginsMetricsReplicationAndTransactions() throws IOException {
        Path classes = directory.resolve("classes");
        try (TestAgent _ = serverUnder("env PRAETOR_JAVA_OPTIONS=-Xlog:class+load:file=" + classes)) {
            assertThat(Files.readAllLines(classes))
                    .filteredOn(line -> line.endsWith("source: shared objects file"))
                    .anyMatch(line -> line.contains(" org.bouncycastle.asn1.ASN1Object "))
                    .anyMatch(line -> line.contains(" org.jose4j.jws.JsonWebSignature "))
                    .anyMatch(line -> line.contains(" dev.praetor.base.metrics.PrometheusText "))
                    .anyMatch(line -> line.contains(" dev.praetor.consensus.jraft.net.Frames "))
                    .anyMatch(line -> line.contains(" dev.praetor.server.endpoint.txn.TransactionResults "));
        }
    }

    /** Starts a durable server under a wrapper command. */
    private TestAgent serverUnder(String command) throws IOException {
        Path launcher = script("praetor", "exec " + command + " '" + Executable.path() + "' \"$@\"");
        return TestAgent.start(
                launcher.toString(),
                directory,
                List.of("-server", "-bootstrap", "-log-level=debug", "-data-dir=" + directory.resolve("data")));
    }

    private Path script(String name, String line) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + line + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
