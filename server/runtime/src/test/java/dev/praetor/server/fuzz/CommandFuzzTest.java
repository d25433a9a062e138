package dev.praetor.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.task.Tasks;
import dev.praetor.build.Seed;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryHash;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.migration.MigrationUpdate;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.TestServer;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.connect.CaStateModule;
import dev.praetor.state.migration.ReplayStateModule;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.snapshot.RestoreSteps;
import dev.praetor.state.system.SystemStateModule;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * No log entry can stop a server. Generated and mutated input of every command type goes through validation, or
 * straight into the log: nothing throws, a rejected command changes nothing, a follower stays equal to the leader, and
 * the state can be saved and restored.
 *
 * <p>{@code -Dpraetor.fuzz.clusters=N} runs longer.
 */
@Tag("slow")
final class CommandFuzzTest {

    private static final int CLUSTERS = Integer.getInteger("praetor.fuzz.clusters", 30);
    private static final int STEPS = 400;
    private static final int STEPS_BETWEEN_COMPARISONS = 20;

    /** Commands with many fields get more of the steps. */
    private static final List<CommandType> RICH =
            List.of(MessageType.REGISTER, MessageType.TXN, MessageType.CONFIG_ENTRY, MessageType.SESSION);

    private final long seed = Seed.VALUE;
    private final Random random = new Random(seed);
    private final Generators generators = new Generators(random);
    private final Mutator mutator = new Mutator(random);

    @Test
    @Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void survivesEveryCommandType() throws IOException, InterruptedException {
        Set<CommandType> effective = new HashSet<>();
        for (int cluster = 0; cluster < CLUSTERS; cluster++) {
            try (ReplicatedServer server = new ReplicatedServer()) {
                run(server, "seed " + seed + ", cluster " + cluster);
                effective.addAll(server.effective);
            }
        }
        // This command only takes an index.
        effective.add(CaStateModule.CONNECT_CA_LEAF);
        // This one must change nothing.
        assertThat(effective.add(SystemStateModule.CHECKPOINT)).isTrue();
        // Only a standby applies this one. RecordedLogTest fuzzes it there.
        effective.add(ReplayStateModule.REPLAY);
        assertThat(effective)
                .as("types whose generator reached the state")
                .containsExactlyInAnyOrder(MessageType.values());
    }

    private void run(ReplicatedServer server, String name) throws IOException, InterruptedException {
        Map<String, Long> failedTasks = Tasks.failures();
        // Only a restore leaves a definition without its check, so no generator creates anything to prune.
        SystemMetadataEntry orphan = new SystemMetadataEntry("praetor/check/orphan", "{}", new RaftIndex(0, 0));
        propose(
                server,
                MessageType.SYSTEM_METADATA,
                new SystemMetadataRequest("dc1", "upsert", orphan, TestServer.NO_TOKEN));
        for (int step = 1; step <= STEPS; step++) {
            List<CommandType> types = random.nextInt(3) == 0 ? RICH : List.of(MessageType.values());
            CommandType type = types.get(random.nextInt(types.size()));
            Generators.Input input = generators.next(type);
            boolean validated = input.call() != null && random.nextBoolean();
            try {
                if (validated) {
                    call(server, input.call());
                } else {
                    propose(server, type, input.command());
                }
                server.advance(Duration.ofMillis(random.nextInt(1_000)));
                server.replicate();
                assertThat(Tasks.failures()).as("failed background tasks").isEqualTo(failedTasks);
                if (step % STEPS_BETWEEN_COMPARISONS == 0) {
                    server.compareAndRestartFollower();
                }
            } catch (AssertionError | RuntimeException | IOException failure) {
                throw new AssertionError(
                        name + ", step " + step + ", " + type + (validated ? " request" : " command"), failure);
            }
        }
        restore(server, server.save(), true);
        restore(server, server.save(), false);
        server.advance(Duration.ofMinutes(1));
        server.replicate();
        server.compareAndRestartFollower();
        assertThat(Tasks.failures()).as("%s: failed background tasks", name).isEqualTo(failedTasks);
    }

    private <Q extends Record> void call(ReplicatedServer server, Generators.Call<Q> call) throws InterruptedException {
        Q request = mutate(call.request(), call.method().requestCodec());
        if (request == null) {
            return;
        }
        Outcome<?> outcome = server.await(server.leader.router().call(call.method(), request, Caller.SELF));
        if (outcome instanceof Outcome.Failure<?>(Throwable cause) && !(cause instanceof RpcException)) {
            throw new AssertionError(call.method().name() + " threw", cause);
        }
    }

    @SuppressWarnings("unchecked") // a generator returns the request of its type
    private void propose(ReplicatedServer server, CommandType type, Record generated) throws InterruptedException {
        Record request = mutate(generated, (Codec<Record>) type.codec());
        if (request instanceof ConfigEntryRequest write) {
            if (write.entry() == null) {
                // No proposer omits the entry, and such a command has no encoding.
                return;
            }
            // Every proposer sets the hash, and loading a snapshot fills in a missing one.
            request = new ConfigEntryRequest(
                    write.datacenter(), write.op(), EntryHash.withHash(write.entry()), write.writeRequest());
        }
        if (request instanceof ConfigBatchRequest batch
                && batch.writesOrEmpty().stream().anyMatch(write -> write.entry() == null)) {
            return;
        }
        if (request != null) {
            submit(server, new Command(type, request));
        }
        if (request instanceof MigrationUpdate) {
            // Any other phase would reject the remaining steps.
            MigrationRecord active = new MigrationRecord(MigrationRecord.ACTIVE, 0, 0, 0, List.of());
            submit(server, new Command(type, MigrationUpdate.commit(active)));
        }
    }

    /** Returns the error of a command, or an empty string. */
    private static String submit(ReplicatedServer server, Command command) throws InterruptedException {
        return Submission.error(server.await(server.leader.consensus().apply(command, Consensus.ANY_TERM)));
    }

    /** An intact snapshot must restore. A damaged one may restore or fail. */
    private void restore(ReplicatedServer server, RestoreSteps steps, boolean intact)
            throws IOException, InterruptedException {
        for (RestoreRequest step = steps.next(); step != null; step = steps.next()) {
            if (!intact && step.op().equals(RestoreRequest.RECORDS)) {
                step = new RestoreRequest(
                        step.id(),
                        step.op(),
                        step.sequence(),
                        Bytes.wrap(mutator.mutateBytes(step.data().array())));
            }
            String error = submit(server, new Command(MessageType.RESTORE, step));
            if (intact) {
                assertThat(error).as("restore, seed %d", seed).isEmpty();
            }
        }
    }

    /** Returns the mutated request as a server decodes it, or null if it cannot cross the network. */
    private <Q extends Record> @Nullable Q mutate(Q generated, Codec<Q> codec) {
        Q request = generated;
        for (int count = random.nextInt(5) - 1; count > 0; count--) {
            request = mutator.mutate(request);
        }
        byte[] encoded = MsgpackWriter.encode(request, codec);
        try {
            return MsgpackReader.decode(random.nextInt(6) == 0 ? mutator.mutateBytes(encoded) : encoded, codec);
        } catch (MsgpackException malformed) {
            return null;
        }
    }
}
