package dev.praetor.interop.doctor;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.ExternalProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rebuilds the damaged only server of a cluster from {@code init}, with nothing but the advice in the errors. */
@Tag("slow")
final class RebuildTest {
    @TempDir
    private Path directory;

    private Node server;

    @BeforeEach
    void init() throws Exception {
        server = new Node(directory, "s1", "127.0.0.1").init().start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void errorsLeadFromADamagedLogToTheRestoredData() throws Exception {
        server.awaitFirstSnapshot();
        Doctor doctor = server.doctor();
        for (String key : List.of("early", "damaged", "late")) {
            doctor.prepare("kv", "put", key, key + "-value");
        }
        server.close();
        Path log = server.logWith("damaged-value");
        Files.writeString(log, Files.readString(log, ISO_8859_1).replace("damaged-value", "\0".repeat(13)), ISO_8859_1);

        String damage = server.failToStart();
        assertThat(damage)
                .contains("checksum", "and your management token", "docs/operate/failures/rebuild.md")
                .contains("\"praetor init");
        Path snapshot = directory.resolve("rescued.snap");
        assertThat(doctor.follow(damage, "snapshot export", server.file("data"), snapshot)
                        .status())
                .isEqualTo(2);

        assertThat(rejectedInit())
                .contains("Move cluster.json, cluster/, ca.pem and any management.token", "Keep the management token")
                .doesNotContain("delete");
        server.moveAway(List.of("cluster.json", "cluster", "ca.pem"));
        assertThat(rejectedInit()).contains("move the directory's contents to a safe place");
        server.emptyDataDirectory();
        assertThat(rejectedInit()).contains("move it to a safe place", "snapshots need that token");
        Path kept = server.moveAway(List.of("management.token"));

        server.init().start().doctor().prepare("snapshot", "restore", snapshot.toString());
        Doctor restored =
                server.doctor(Files.readString(kept.resolve("management.token")).strip());
        assertThat(restored.prepare("kv", "get", "early")).isEqualTo("early-value");
        assertThat(server.doctor().run("kv", "get", "early").output()).contains("ACL not found");
    }

    private String rejectedInit() {
        ExternalProgram.Result result = server.doctor().run("init", server.configFlag());
        assertThat(result.status()).isEqualTo(1);
        return result.output();
    }
}
