package dev.praetor.agent.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.build.FileSyncs;
import dev.praetor.model.catalog.ServiceAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** File names and formats match Consul 1.21.4 (config.md 8.3). */
class FileStoreTest {

    /** SHA-256 of {@code web}. */
    private static final String WEB = "4b5e57f6eb2f42b9039b3d1e13929295f231749c510cbe341cd68036d9af97e2";

    @TempDir
    Path directory;

    private static Outcome<Done> await(Reply<Done> reply) {
        CompletableFuture<Outcome<Done>> future = new CompletableFuture<>();
        reply.whenDone(future::complete);
        return future.join();
    }

    private static LocalService web() {
        return new LocalService(
                Conversions.service(ServiceRulesTest.service("{\"Name\":\"web\",\"Port\":80,\"Tags\":[\"a\"]}")),
                "secret",
                Origin.API);
    }

    @Test
    void persistsServicesChecksAndStates() {
        LocalCheck check = CheckTypes.local("\"TTL\":\"1h\",\"Header\":{\"X\":[\"y\"]},\"OutputMaxSize\":7");
        CheckState state = new CheckState("x", "fine", "passing", 12);
        SentTags tags = new SentTags("web", List.of("a"));
        try (FileStore store = new FileStore(directory)) {
            assertThat(await(store.write(List.of(
                            new StoreChange.PutService(web()),
                            new StoreChange.PutCheck(check),
                            new StoreChange.PutState(state),
                            new StoreChange.PutSentTags(tags)))))
                    .isEqualTo(new Outcome.Success<>(Done.DONE));
        }
        try (FileStore store = new FileStore(directory)) {
            StoredDefinitions loaded = store.load();
            assertThat(loaded.services()).containsExactly(web());
            assertThat(loaded.checks()).containsExactly(check);
            assertThat(loaded.states()).containsExactly(state);
            assertThat(loaded.sentTags()).containsExactly(tags);
            await(store.write(List.of(
                    new StoreChange.DropCheck("x"),
                    new StoreChange.DropService("web"),
                    new StoreChange.DropSentTags("web"))));
            assertThat(store.load()).isEqualTo(new StoredDefinitions(List.of(), List.of(), List.of(), List.of()));
        }
    }

    @Test
    void namesFilesByHashAndRestrictsPermissions() throws IOException {
        try (FileStore store = new FileStore(directory)) {
            await(store.write(List.of(new StoreChange.PutService(web()))));
        }
        Path file = directory.resolve("services").resolve(WEB);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("services"))))
                .isEqualTo("rwx------");
        assertThat(Files.readString(file))
                .startsWith("{\"Token\":\"secret\",\"Service\":{\"ID\":\"web\",\"Service\":\"web\",\"Tags\":[\"a\"]")
                .endsWith("\"Source\":\"remote\"}");
    }

    @Test
    void readsAFileWrittenByConsul() throws IOException {
        Files.createDirectories(directory.resolve("services"));
        Files.writeString(
                directory.resolve("services").resolve(WEB),
                "{\"Token\":\"\",\"Service\":{\"ID\":\"web\",\"Service\":\"web\",\"Tags\":[\"a\"],\"Address\":\"\",\"Meta\":null,"
                        + "\"Port\":80,\"Weights\":{\"Passing\":1,\"Warning\":1},\"EnableTagOverride\":false,\"Proxy\":{\"Mode\":"
                        + "\"\",\"MeshGateway\":{},\"Expose\":{}},\"Connect\":{},\"PeerName\":\"\",\"CreateIndex\":0,"
                        + "\"ModifyIndex\":0},\"Source\":\"remote\"}");
        try (FileStore store = new FileStore(directory)) {
            assertThat(store.load().services())
                    .extracting(LocalService::service)
                    .containsExactly(web().service());
        }
    }

    @Test
    void addsTheDefaultAddressesThatConsulDoesNotSaveForAGateway() throws IOException {
        Files.createDirectories(directory.resolve("services"));
        Files.writeString(directory.resolve("services").resolve(WEB), """
            {"Service": {"Kind": "mesh-gateway", "ID": "web", "Service": "web", "Address": "192.0.2.1", "Port": 8443,
             "TaggedAddresses": {"wan_ipv4": {"Address": "192.0.2.9", "Port": 443}}}, "Source": "remote"}
            """);
        try (FileStore store = new FileStore(directory)) {
            assertThat(store.load().services().getFirst().service().taggedAddresses())
                    .hasSize(2)
                    .containsEntry("lan_ipv4", new ServiceAddress("192.0.2.1", 8443))
                    .containsEntry("wan_ipv4", new ServiceAddress("192.0.2.9", 443));
        }
    }

    @Test
    void skipsCorruptFiles() throws IOException {
        try (FileStore store = new FileStore(directory)) {
            await(store.write(List.of(new StoreChange.PutService(web()))));
            Files.writeString(directory.resolve("services").resolve("broken"), "{\"Service\":");
            Files.writeString(directory.resolve("services").resolve("half.tmp"), "{");
            assertThat(store.load().services()).hasSize(1);
        }
        assertThat(directory.resolve("services").resolve("half.tmp")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"services", "checks"})
    @EnabledOnOs(OS.LINUX)
    void failsForAnUnreadableRegistration(String kind) throws IOException {
        Path file = createUnreadableFile(kind);
        try (FileStore store = new FileStore(directory)) {
            assertThatThrownBy(store::load).hasMessageStartingWith("Failed to read " + file + ": ");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void skipsAnUnreadableCheckState() throws IOException {
        createUnreadableFile("checks/state");
        try (FileStore store = new FileStore(directory)) {
            assertThat(store.load().states()).isEmpty();
        }
    }

    /** Reading this file fails even for root, whom a file mode would not stop. */
    private Path createUnreadableFile(String parent) throws IOException {
        return Files.createSymbolicLink(
                Files.createDirectories(directory.resolve(parent)).resolve(WEB), Path.of("/proc/self/mem"));
    }

    @Test
    void reportsWriteFailures() throws IOException {
        Files.writeString(directory.resolve("services"), "a file where a directory should be");
        try (FileStore store = new FileStore(directory)) {
            assertThat(await(store.write(List.of(new StoreChange.PutService(web())))))
                    .isInstanceOf(Outcome.Failure.class);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    void syncsAHeartbeatOnlyIfItChangesTheStatus(int heartbeats) throws IOException {
        try (FileStore store = new FileStore(directory)) {
            Consumer<CheckState> save = state -> await(store.write(List.of(new StoreChange.PutState(state))));
            save.accept(new CheckState("x", "the first output", "passing", 1000));

            assertThat(FileSyncs.under(
                            directory,
                            () -> IntStream.rangeClosed(1, heartbeats)
                                    .forEach(beat ->
                                            save.accept(new CheckState("x", "beat " + beat, "passing", 1000L + beat)))))
                    .isEmpty();
            assertThat(store.load().states())
                    .containsExactly(new CheckState("x", "beat " + heartbeats, "passing", 1000L + heartbeats));

            assertThat(FileSyncs.under(directory, () -> {
                        save.accept(new CheckState("x", "", "warning", 2000));
                        save.accept(new CheckState("x", "", "warning", 1999));
                    }))
                    .as("the file and its directory, for a new status and for an earlier deadline")
                    .hasSize(4);

            String output = "x".repeat(512);
            save.accept(new CheckState("x", output, "warning", 2001));
            assertThat(FileSyncs.under(directory, () -> save.accept(new CheckState("x", output, "warning", 2002))))
                    .as("a write of several sectors could tear")
                    .hasSize(2);
        }
    }
}
