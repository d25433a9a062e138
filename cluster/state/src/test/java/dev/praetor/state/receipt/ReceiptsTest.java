package dev.praetor.state.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.SeedSource;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.history.Author;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.request.Ticket;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.txn.TxnKVOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnResponse;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.Applied;
import dev.praetor.state.RandomCommands;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.ApplyError;
import dev.praetor.state.command.Command;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.command.Stamp;
import dev.praetor.state.feature.UsedFeatures;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.modules.StateModules;
import dev.praetor.state.snapshot.InternalSnapshot;
import dev.praetor.state.snapshot.StateHasher;
import dev.praetor.state.system.SystemStateModule;
import dev.praetor.state.upgrade.ReplayRule;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReceiptsTest {

    private static final WriteRequest NO_TOKEN = new WriteRequest("");

    private StateMachine machine = new StateMachine(10, _ -> {});
    private long raftIndex;
    private long ids;

    ReceiptsTest() {
        apply(new Command(MessageType.KVS, key("set", "first", "")));
    }

    private static DirEntry entry(String key, String value) {
        return new DirEntryBuilder().key(Bytes.of(key)).value(Bytes.of(value)).build();
    }

    private static KVSRequest key(String operation, String key, String value) {
        return new KVSRequest("", operation, entry(key, value), NO_TOKEN);
    }

    private Command ticketed(CommandType type, Record request) {
        Ticket ticket = new Ticket(0, ++ids, machine.snapshot().index(), false);
        return new Command(type, request).stamped(Stamp.of(Author.CLUSTER).with(ticket));
    }

    private Command transaction(String verb, String key, String value, int operations) {
        TxnOp operation = new TxnOp(new TxnKVOp(verb, entry(key, value)), null, null, null, null);
        return ticketed(MessageType.TXN, new TxnRequest("", Collections.nCopies(operations, operation), NO_TOKEN));
    }

    private Applied apply(Command command) {
        return machine.apply(++raftIndex, command);
    }

    private Receipt receiptOf(Command command) {
        return Objects.requireNonNull(Receipts.find(machine.snapshot(), Objects.requireNonNull(command.ticket())));
    }

    private void restart() throws IOException {
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        StateSnapshot before = machine.snapshot();
        InternalSnapshot.write(before, saved);
        machine = new StateMachine();
        machine.restore(InternalSnapshot.read(StateModules.SCHEMA, new ByteArrayInputStream(saved.toByteArray())));
        assertThat(StateHasher.hash(machine.snapshot(), "salt")).isEqualTo(StateHasher.hash(before, "salt"));
    }

    /** Transactions have large receipts, so that the limit is reached several times. */
    @ParameterizedTest
    @SeedSource(count = 3)
    void appliesNoTicketTwice(long seed) throws IOException {
        Random random = new Random(seed);
        List<Command> sent = new ArrayList<>();
        Set<Integer> applied = new HashSet<>();
        List<Object> skipped = new ArrayList<>();
        String expected = "";
        for (int step = 1; step <= 3_000; step++) {
            if (step % 400 == 0) {
                restart();
            } else if (step == 1_500) {
                apply(new Command(MessageType.RESTORE, RestoreRequest.RECOVERY));
            }
            sent.add(transaction("set", "k", "v" + sent.size(), 1 + random.nextInt(128)));
            int distance = random.nextInt(random.nextInt(4) == 0 ? sent.size() : Math.min(sent.size(), 5));
            int chosen = sent.size() - 1 - distance;
            Applied outcome = apply(sent.get(chosen));
            if (outcome.result() instanceof Skipped reason) {
                skipped.add(reason);
                assertThat(outcome.changes().isEmpty()).isTrue();
                assertThat(reason == Skipped.EXPIRED || applied.contains(chosen))
                        .isTrue();
                assertThat(reason == Skipped.DUPLICATE || distance > 5 || Math.abs(step - 1_502) < 5)
                        .as("a recent ticket is valid")
                        .isTrue();
            } else {
                assertThat(applied.add(chosen))
                        .as("first application of %d", chosen)
                        .isTrue();
                expected = "v" + chosen;
            }
            StateSnapshot state = machine.snapshot();
            assertThat(Objects.requireNonNull(KeyReads.get(state, Bytes.of("k")))
                            .value())
                    .isEqualTo(Bytes.of(expected));
            assertThat(state.heapBytes() - Receipts.bytesWithout(state)).isLessThan(Receipts.MAX_BYTES);
        }
        assertThat(skipped).contains(Skipped.DUPLICATE, Skipped.EXPIRED);
    }

    private void separateTheLimits() {
        apply(new Command(SystemStateModule.SYSTEM_METADATA, UsedFeatures.store(ReplayRule.RECEIPT_RESULTS.feature())));
    }

    private Command largeTransaction() {
        return transaction("get", "first", "", 16);
    }

    /** Logs and servers of 0.6.0 depend on these numbers. */
    @Test
    void resultsDisplaceReceiptsUntilTheLimitsAreSeparate() {
        Command original = ticketed(MessageType.KVS, key("set", "k", "v"));
        apply(original);
        Stream.generate(this::largeTransaction).limit(127).forEach(this::apply);
        assertThat(apply(original).result()).isEqualTo(Skipped.DUPLICATE);
        apply(largeTransaction());
        assertThat(apply(original).result()).isEqualTo(Skipped.EXPIRED);
    }

    @Test
    void largeResultsDisplaceNeitherReceiptsNorSmallResults() {
        List<Command> others =
                List.of(ticketed(MessageType.KVS, key("cas", "k", "v")), transaction("set", "k", "v", 1));
        others.forEach(this::apply);
        separateTheLimits();
        List<Command> waiting =
                Stream.generate(this::largeTransaction).limit(1_000).toList();

        assertThat(waiting).allSatisfy(each -> assertThat(apply(each).result()).isInstanceOf(TxnResponse.class));

        assertThat(others)
                .allSatisfy(each -> assertThat(receiptOf(each).result()).isNotNull());
        assertThat(waiting).filteredOn(each -> receiptOf(each).result() != null).isEqualTo(waiting.subList(872, 1_000));
        assertThat(waiting).allSatisfy(each -> assertThat(apply(each).result()).isEqualTo(Skipped.DUPLICATE));
    }

    @Test
    void oldSmallResultsMakeRoomForANewLargeOne() {
        separateTheLimits();
        Stream.generate(() -> transaction("set", "k", "v", 1)).limit(17_000).forEach(this::apply);
        Command large = largeTransaction();
        apply(large);
        assertThat(receiptOf(large).result()).isNotNull();
    }

    @ParameterizedTest
    @SeedSource(count = 3)
    void restartedServerDropsTheSameResultsAndStaysWithinTheLimits(long seed) throws IOException {
        Random random = new Random(seed);
        apply(new Command(MessageType.KVS, key("set", "first", "v".repeat(1_800))));
        separateTheLimits();
        StateMachine running = new StateMachine();
        running.restore(machine.snapshot());
        for (int step = 1; step <= 2_000; step++) {
            Command command = transaction("get", "first", "", 1 + random.nextInt(16));
            apply(command);
            running.apply(raftIndex, command);
            if (step % 700 == 0) {
                restart();
            }
        }
        StateSnapshot state = machine.snapshot();
        assertThat(StateHasher.hash(state, "salt")).isEqualTo(StateHasher.hash(running.snapshot(), "salt"));
        assertThat(state.heapBytes() - Receipts.bytesWithout(state)).isLessThan(Receipts.MAX_BYTES + 2_000 * 256);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void droppedReceiptExpiresItsTicket(boolean separateLimits) {
        if (separateLimits) {
            separateTheLimits();
        }
        Command original = ticketed(MessageType.KVS, key("set", "k", "old"));
        apply(original);
        for (int write = 0; write < 16_383; write++) {
            apply(ticketed(MessageType.KVS, key("set", "k", "new")));
        }
        assertThat(apply(original).result()).isEqualTo(Skipped.DUPLICATE);
        apply(ticketed(MessageType.KVS, key("set", "k", "new")));
        assertThat(apply(original).result()).isEqualTo(Skipped.EXPIRED);
    }

    @Test
    void failedConditionCannotSucceedLater() {
        Command create = ticketed(MessageType.KVS, key("cas", "first", "late"));
        Applied failed = apply(create);
        assertThat(failed.result()).isEqualTo(false);
        assertThat(failed.changes().isEmpty()).isTrue();
        apply(new Command(MessageType.KVS, key("delete", "first", "")));
        assertThat(apply(create).result()).isEqualTo(Skipped.DUPLICATE);
        assertThat(ReceiptResults.decode(
                        Objects.requireNonNull(receiptOf(create).result())))
                .isEqualTo(false);
    }

    @Test
    void keepsRejection() {
        Command lock = ticketed(MessageType.KVS, key("lock", "k", ""));
        Object rejection = apply(lock).result();
        assertThat(rejection).isInstanceOf(ApplyError.class);
        assertThat(ReceiptResults.decode(Objects.requireNonNull(receiptOf(lock).result())))
                .isEqualTo(rejection);
    }

    @Test
    void keepsResultsOfWritesToLongKeys() {
        Command write = transaction("set", "k".repeat(300), "v", 64);
        Object response = apply(write).result();
        assertThat(receiptOf(write).result())
                .isNotNull()
                .extracting(ReceiptResults::decode)
                .isEqualTo(response);
    }

    @ParameterizedTest
    @SeedSource(count = 3)
    void ticketChangesNoOutcomeAndItsReceiptHasTheResult(long seed) {
        Set<CommandType> repeatable = Set.of(
                MessageType.KVS, MessageType.SESSION, MessageType.TXN, MessageType.REGISTER, MessageType.DEREGISTER);
        StateMachine plain = new StateMachine();
        plain.restore(machine.snapshot());
        RandomCommands commands = new RandomCommands(seed);
        for (int round = 0; round < 3_000; round++) {
            Command command = commands.next(machine.clientIndex(raftIndex + 1));
            Command sent = repeatable.contains(command.type()) ? ticketed(command.type(), command.request()) : command;
            Applied actual = apply(sent);
            Applied expected = plain.apply(raftIndex, command);
            assertThat(actual.result()).isEqualTo(expected.result());
            assertThat(actual.changes().changes()).isEqualTo(expected.changes().changes());
            if (sent.ticket() == null) {
                continue;
            }
            Bytes kept = receiptOf(sent).result();
            if (kept == null) {
                assertThat(command.type()).isEqualTo(MessageType.TXN);
            } else {
                assertThat(ReceiptResults.decode(kept))
                        .isEqualTo(
                                expected.result() instanceof ApplyError rejection
                                        ? new ApplyError(rejection.message())
                                        : expected.result());
            }
            assertThat(apply(sent).result()).isEqualTo(Skipped.DUPLICATE);
        }
    }

    @Test
    void keepsSmallTransactionResultsOnly() {
        Command write = transaction("set", "k", "v".repeat(100_000), 1);
        TxnResponse response = (TxnResponse) apply(write).result();
        assertThat(ReceiptResults.decode(Objects.requireNonNull(receiptOf(write).result())))
                .isEqualTo(response);
        for (String verb : List.of("get", "get-tree")) {
            Command read = transaction(verb, "k", "", 1);
            apply(read);
            assertThat(receiptOf(read).result()).isNull();
            assertThat(apply(read).result()).isEqualTo(Skipped.DUPLICATE);
        }
    }

    @Test
    void restoreExpiresEarlierTickets() {
        StateSnapshot saved = machine.snapshot();
        Command original = ticketed(MessageType.KVS, key("set", "k", "v"));
        apply(original);
        machine.replace(++raftIndex, saved, false);
        assertThat(apply(original).result()).isEqualTo(Skipped.EXPIRED);
        assertThat(apply(ticketed(MessageType.KVS, key("cas", "k", "v"))).result())
                .isEqualTo(true);
    }

    @Test
    void baseFromTheFutureIsExpired() {
        Command command = new Command(MessageType.KVS, key("set", "k", "v"))
                .stamped(Stamp.of(Author.CLUSTER).with(new Ticket(0, 1, Long.MAX_VALUE, false)));
        assertThat(apply(command).result()).isEqualTo(Skipped.EXPIRED);
    }

    /** The failure of a command replays its predecessors, including one that changed nothing but the receipts. */
    @Test
    void receiptSurvivesUndo() {
        Command unchanged = ticketed(MessageType.KVS, key("cas", "first", "late"));
        apply(unchanged);
        CommandType broken = CommandType.of(
                "BROKEN",
                120,
                ClusterVersion.BASELINE,
                KVSRequestCodec.INSTANCE,
                (_, _) -> {
                    throw new IllegalStateException("bug");
                },
                "fsm.broken");
        assertThat(apply(new Command(broken, key("set", "k", ""))).result()).isInstanceOf(ApplyError.class);
        assertThat(apply(unchanged).result()).isEqualTo(Skipped.DUPLICATE);
    }

    @Test
    void stampEncodesTicketWithAndWithoutNode() {
        for (String node : List.of("", "n1")) {
            Stamp stamp = new Stamp(1, new Author("request", "", "", "", node), 2, "s1", new Ticket(-3, 4, 5, true));
            MsgpackWriter out = new MsgpackWriter();
            stamp.write(out);
            assertThat(Stamp.read(new MsgpackReader(out.toByteArray()))).isEqualTo(stamp);
        }
    }

    @Test
    void stampAppendsTheMessageToWhatEarlierReleasesRead() {
        for (String node : List.of("", "n1")) {
            Stamp earlier = new Stamp(1, new Author("sync", "", "", "", node), 2, "s1");
            MsgpackWriter known = new MsgpackWriter();
            earlier.write(known);
            Stamp plain = new Stamp(1, earlier.author().withMessage("3f2a1c9"), 2, "s1");
            for (Stamp stamp : List.of(plain, plain.with(new Ticket(-3, 4, 5, true)))) {
                MsgpackWriter out = new MsgpackWriter();
                stamp.write(out);
                assertThat(out.toByteArray()).startsWith(known.toByteArray());
                assertThat(Stamp.read(new MsgpackReader(out.toByteArray()))).isEqualTo(stamp);
            }
        }
    }
}
