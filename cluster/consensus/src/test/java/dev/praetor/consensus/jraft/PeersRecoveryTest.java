package dev.praetor.consensus.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.consensus.Commands;
import dev.praetor.consensus.Member;
import dev.praetor.model.recovery.ClusterIds;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.request.RestoreRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies {@code peers.json} to members whose logs, configurations or generations differ. */
@Tag("slow")
final class PeersRecoveryTest {
    @TempDir
    Path directory;

    private DurableCluster cluster;

    @BeforeEach
    void create() {
        cluster = new DurableCluster(directory);
    }

    @AfterEach
    void close() {
        cluster.close();
        assertThat(cluster.fatalErrors).isEmpty();
        assertThat(cluster.restarting).as("unexpected repairs").isEmpty();
    }

    private void startWithData(String... ids) {
        Stream.of(ids).forEach(id -> cluster.start(id, ids));
        cluster.write("early", 1);
        cluster.awaitKeys("early", 1);
    }

    private void recover(String id, String... listed) throws IOException {
        Files.writeString(
                cluster.files(id).resolveSibling("raft").resolve("peers.json"),
                Stream.of(listed)
                        .map(each -> "{\"id\": \"" + each + "\", \"address\": \"" + each + "\"}")
                        .toList()
                        .toString());
        cluster.start(id);
    }

    private RaftPosition position(String id) {
        return cluster.node(id).recovery().position();
    }

    /** Does what a server does when it finds a later generation that lists it. */
    private void follow(String id, String survivor) {
        cluster.node(id).recovery().adopt(position(survivor).forcedPeers());
    }

    private void add(String id) {
        Commands.await(cluster.leader().addMember(DurableCluster.member(id)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theNewestLogWinsAgainstASurvivorThatMissedAReplacement(boolean newestHasFile) throws IOException {
        startWithData("a", "b", "c");
        cluster.elect("a");
        cluster.stop("b");
        cluster.start("d");
        add("d");
        Commands.await(cluster.leader().removeMember("c"));
        cluster.write("data", 10);
        cluster.stop("a", "c", "d");

        recover("b", "b", "d");
        if (newestHasFile) {
            recover("d", "b", "d");
        } else {
            cluster.start("d");
        }
        follow("d", "b");

        cluster.write("data/after", 1);
        cluster.awaitKeys("data", 11);
        assertThat(cluster.node("b").snapshot().floor())
                .isEqualTo(cluster.node("d").snapshot().floor())
                .isGreaterThan(RestoreRequest.SKIPPED_INDEXES);
    }

    @Test
    void aFormerSoleVoterDoesNotElectItselfBeforeItAppliesTheFile() throws IOException {
        startWithData("a");
        DurableCluster.copy(cluster.files("a"), directory.resolve("copy"));
        cluster.start("b");
        add("b");
        cluster.write("data", 5);
        cluster.stop("a", "b");
        DurableCluster.copy(directory.resolve("copy"), cluster.files("a"));

        recover("a", "a", "b");
        // The list must outlast a restart before the election.
        cluster.stop("a");
        cluster.start("a");
        recover("b", "a", "b");

        cluster.awaitKeys("data", 5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewerSurvivorThatMissesTheElectionSetsItsDataAside(boolean compacted) throws IOException {
        startWithData("a", "b", "c", "d", "e");
        cluster.stop("a", "b");
        cluster.write("missed", 1);
        cluster.awaitKeys("missed", 1);
        cluster.stop("c", "d", "e");
        recover("a", "a", "b", "c");
        recover("b", "a", "b", "c");
        cluster.write("data", 5);
        if (compacted) {
            await().ignoreExceptions().untilAsserted(() -> cluster.writeAndSnapshot("first", 1));
            cluster.writeAndSnapshot("second", 1);
        }

        recover("c", "a", "b", "c");
        cluster.restartOnRequest("c");

        cluster.awaitKeys("data", 5);
        cluster.awaitKeys("missed", 0);
        Path aside = cluster.node("c").storage().setAside().getFirst();
        cluster.stop("a", "b", "c");
        DurableCluster.copy(Files.move(aside, directory.resolve("aside")), cluster.files("c"));
        recover("c", "c");
        cluster.awaitKeys("missed", 1);
    }

    @Test
    void aVoteInALaterElectionDoesNotLetASnapshotOverwriteANewerSurvivor() throws IOException {
        startWithData("a", "b", "c", "d", "e");
        cluster.stop("a", "b");
        cluster.write("missed", 1);
        cluster.awaitKeys("missed", 1);
        cluster.stop("c", "d", "e");
        recover("a", "a", "b", "c");
        recover("b", "a", "b", "c");
        await().ignoreExceptions().untilAsserted(() -> cluster.writeAndSnapshot("first", 5));
        cluster.writeAndSnapshot("second", 1);
        cluster.stop("a", "b");

        cluster.start("a");
        recover("c", "a", "b", "c");
        cluster.restartOnRequest("c");
        cluster.start("b");

        cluster.awaitKeys("second", 1);
        assertThat(cluster.node("c").storage().setAside()).hasSize(1);
    }

    @Test
    void aListedMemberWithoutDataReceivesIt() throws IOException {
        startWithData("a", "b", "c");
        cluster.stop("a", "b", "c");

        cluster.start("empty");
        recover("a", "a", "b", "empty");
        recover("b", "a", "b", "empty");

        cluster.awaitKeys("early", 1);
    }

    @Test
    void theSameListChangesNothing() throws IOException {
        startWithData("a", "b", "c");
        String id = position("a").cluster();
        cluster.stop("a");

        recover("a", "c", "b", "a");

        cluster.write("data", 1);
        cluster.awaitKeys("data", 1);
        assertThat(position("a").cluster()).isEqualTo(id);
        assertThat(position("a").forcedPeers()).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bothGenerationsKeepTheirDataUntilAnOperatorChooses(boolean keepRecovered) throws IOException {
        startWithData("a", "b", "c");
        cluster.stop("a", "b", "c");
        recover("c", "c");
        cluster.start("d");
        add("d");
        cluster.write("recovered", 5);
        String later = position("c").cluster();
        cluster.stop("c", "d");
        Stream.of("a", "b").forEach(id -> cluster.start(id).recovery().dispute(later));
        cluster.write("lost", 3);

        Stream.of("c", "d").forEach(cluster::start);
        await().until(() -> cluster.count("c", "recovered") == 5 && cluster.count("a", "lost") == 3);
        assertThat(ClusterIds.supersedes(later, position("a").cluster())).isTrue();

        String[] losers = keepRecovered ? new String[] {"a", "b"} : new String[] {"c", "d"};
        if (keepRecovered) {
            cluster.node("a").recovery().retire(later);
            assertThat(cluster.fatalErrors.removeFirst())
                    .contains("raft repair -yes " + cluster.files("a").getParent());
        }
        cluster.stop(losers);
        for (String id : losers) {
            Files.createFile(cluster.files(id).resolve("repair"));
            cluster.start(id);
            await().ignoreExceptions()
                    .untilAsserted(() -> Commands.await(cluster.leader().addMember(new Member(id, id, false))));
        }

        cluster.awaitKeys("recovered", keepRecovered ? 5 : 0);
        cluster.awaitKeys("lost", keepRecovered ? 0 : 3);
        cluster.stop(losers[0]);
        assertThat(cluster.start(losers[0]).storage().setAside()).hasSize(1);
        assertThat(position("a").cluster()).isEqualTo(position("c").cluster());
    }
}
