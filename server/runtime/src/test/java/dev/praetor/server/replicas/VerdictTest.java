package dev.praetor.server.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.SeedSource;
import dev.praetor.model.replicas.HashResponse;
import dev.praetor.model.replicas.ReplicaResult;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;

class VerdictTest {
    private static final List<String> TABLES = List.of("checks", "kvs");

    /** @param damage one bit per table that has another hash; negative if the server has no hashes */
    private record Server(String id, boolean voter, int release, int damage, boolean ready) {
        Replica replica() {
            Map<String, String> hashes = damage < 0
                    ? null
                    : Map.of("checks", release + "/" + (damage & 1), "kvs", release + "/" + (damage & 2));
            return new Replica(
                    id, voter, new HashResponse(id, "v" + release, id, ready, true, hashes, "", true, false));
        }
    }

    @ParameterizedTest
    @SeedSource(count = 2)
    void matchesAVoteCount(long seed) {
        Random random = new Random(seed);
        Set<String> seen = new HashSet<>();
        for (int round = 0; round < 3_000; round++) {
            List<Server> servers = IntStream.range(0, random.nextInt(1, 8))
                    .mapToObj(number -> new Server(
                            "s" + number,
                            number == 0 || random.nextInt(4) > 0,
                            random.nextInt(6) / 5,
                            random.nextBoolean() ? 0 : random.nextInt(-1, 4),
                            random.nextInt(8) > 0))
                    .toList();
            Verdict verdict = new Verdict(servers.stream().map(Server::replica).toList());
            check(servers, verdict);
            seen.add(verdict.status());
            verdict.results().forEach(result -> seen.add(result.status()));
        }
        assertThat(seen)
                .containsOnly("equal", "different", "incomplete", "agrees", "differs", "disputed", "not-compared");
    }

    private static void check(List<Server> servers, Verdict verdict) {
        long voters = servers.stream().filter(Server::voter).count();
        List<Server> winners = servers.stream()
                .filter(server -> server.voter() && server.damage() >= 0)
                .collect(Collectors.groupingBy(server -> 4 * server.release() + server.damage()))
                .values()
                .stream()
                .filter(group -> 2L * group.size() > voters)
                .findAny()
                .orElse(List.of());
        boolean quorumStays = 2 * winners.stream().filter(Server::ready).count() > voters;
        String overall = winners.isEmpty() ? "incomplete" : "equal";
        for (Server server : servers) {
            OptionalInt bits = (winners.isEmpty() ? servers : winners)
                    .stream()
                            .filter(other -> !winners.isEmpty() || !other.equals(server))
                            .filter(other ->
                                    other.release() == server.release() && other.damage() >= 0 && server.damage() >= 0)
                            .mapToInt(other -> other.damage() ^ server.damage())
                            .reduce((left, right) -> left | right);
            String expected = "agrees";
            if (bits.isEmpty()) {
                expected = "not-compared";
                overall = overall.equals("equal") ? "incomplete" : overall;
            } else if (bits.getAsInt() != 0) {
                expected = winners.isEmpty() ? "disputed" : "differs";
                overall = "different";
            }
            ReplicaResult result = verdict.result(server.id()).orElseThrow();
            assertThat(result.status()).as("%s of %s", server.id(), servers).isEqualTo(expected);
            assertThat(result.tables())
                    .isEqualTo(TABLES.stream()
                            .filter(table -> ((bits.orElse(0) >> TABLES.indexOf(table)) & 1) == 1)
                            .toList());
            assertThat(verdict.allowsRepairOf(server.id())).isEqualTo(expected.equals("differs") && quorumStays);
        }
        assertThat(verdict.status()).as("%s", servers).isEqualTo(overall);
    }
}
