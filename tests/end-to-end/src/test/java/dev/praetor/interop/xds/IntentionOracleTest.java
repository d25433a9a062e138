package dev.praetor.interop.xds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.xds.IntentionModel.Caller;
import dev.praetor.interop.xds.IntentionModel.Entrance;
import dev.praetor.interop.xds.IntentionModel.Request;
import dev.praetor.interop.xds.TestMesh.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends generated requests under generated identities through every inbound path, and compares each outcome with
 * {@link IntentionModel}. {@code -Dpraetor.oracle.rounds=N} runs it longer.
 */
@Tag("slow")
final class IntentionOracleTest {
    private static final int ROUNDS = Integer.getInteger("praetor.oracle.rounds", 2);
    private static final int PROBES_PER_PATH = 12;

    private record Probe(Entrance entrance, Caller caller, Request request) {}

    private final Random random = new Random(Seed.VALUE);

    @Test
    void everyInboundPathDecidesAsTheModelDoes(@TempDir Path directory) throws IOException {
        try (TestMesh peerMesh = new TestMesh(directory)) {
            KeyedCluster peer = KeyedCluster.start(peerMesh, IntentionModel.PEER, "deny");
            for (String policy : List.of("allow", "deny")) {
                try (TestMesh mesh = new TestMesh(Files.createDirectory(directory.resolve(policy)))) {
                    KeyedCluster local = KeyedCluster.start(mesh, "dc1", policy);
                    TestMesh.peer(local.node(), policy, peer.node(), IntentionModel.PEER);
                    local.node().configure(MeshCallers.jwtProvider());
                    run(
                            local.node(),
                            InboundPaths.start(mesh, local),
                            new MeshCallers(local, peer),
                            policy.equals("allow"));
                }
            }
        }
    }

    private void run(Node node, List<Entrance> entrances, MeshCallers callers, boolean defaultAllow) {
        List<String> services =
                entrances.stream().map(Entrance::service).distinct().toList();
        for (int round = 0; round < ROUNDS; round++) {
            IntentionModel model = IntentionModel.generate(random, services, defaultAllow);
            node.configure("""
                {"Kind": "mesh", "HTTP": {"SanitizeXForwardedClientCert": %b, "Incoming": {"RequestNormalization": {"MergeSlashes": %b}}}}
                """.formatted(round % 2 == 1, model.mergeSlashes()));
            model.configEntries().forEach(entry -> node.put("/v1/config", KeyedCluster.json(entry)));
            List<Probe> probes = entrances.stream()
                    .flatMap(entrance -> Collections.nCopies(PROBES_PER_PATH, entrance).stream())
                    .map(entrance -> new Probe(entrance, callers.generate(random, entrance), Request.generate(random)))
                    .toList();
            // The first pass waits for the proxies, so the previous intentions may have decided some of its requests.
            awaitAgreement(model, callers, probes);
            awaitAgreement(model, callers, probes);
            long allowed = probes.stream()
                    .filter(probe -> expected(model, probe).equals(MeshCallers.ALLOWED))
                    .count();
            System.out.printf(
                    "default allow %b, round %d: %d of %d allowed%n", defaultAllow, round, allowed, probes.size());
        }
    }

    private static String expected(IntentionModel model, Probe probe) {
        return model.allows(probe.entrance(), probe.caller(), probe.request())
                ? MeshCallers.ALLOWED
                : MeshCallers.DENIED;
    }

    private static void awaitAgreement(IntentionModel model, MeshCallers callers, List<Probe> probes) {
        List<Probe> pending = new ArrayList<>(probes);
        TestMesh.eventually(() -> {
            List<String> differences = new ArrayList<>();
            for (Probe probe : List.copyOf(pending)) {
                String outcome = callers.send(probe.entrance(), probe.caller(), probe.request());
                if (outcome.equals(expected(model, probe))) {
                    pending.remove(probe);
                } else {
                    differences.add(outcome + " instead of " + expected(model, probe) + ": " + probe);
                }
            }
            assertThat(differences)
                    .withFailMessage(
                            () -> "-Dpraetor.seed=" + Seed.VALUE + "\n" + String.join("\n", differences) + "\n" + model)
                    .isEmpty();
        });
    }
}
