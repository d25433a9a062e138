package dev.praetor.state.receipt;

import dev.praetor.base.Bytes;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.request.Ticket;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.TableEditor;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.upgrade.ReplayRule;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The receipt tables, and the rule that applies a ticket at most once. */
public final class Receipts {

    /** The most receipts. Like all limits and charges here, it must be the same in every release. */
    public static final int MAX_COUNT = 16_384;

    /** The limit of all large results together, in bytes. Without {@link ReplayRule#RECEIPT_RESULTS}, receipts count too. */
    public static final int MAX_BYTES = 4 << 20;

    /** A receipt without its result, including its place in the tree. */
    private static final int BASE_CHARGE = 208;

    /** A receipt with a simple result or none. Any charge beyond this is for a large result. */
    private static final int SIMPLE_CHARGE = BASE_CHARGE + ReceiptResults.SCALAR_BYTES;

    /** Divided by a result's charge, gives the number of log entries after which the result is due to be dropped. */
    private static final int RESULT_LIFETIME = 1 << 20;

    private static final byte[] LEDGER_KEY = {};

    /** Ordered by base, so the first row is the next to be dropped. */
    public static final Table<Receipt> RECEIPTS = new Table<>(
            44,
            "receipts",
            ClusterVersion.V4,
            new ReceiptCodec(),
            row -> row.key().array(),
            Receipt::index);

    /** The receipts with large results, in the order in which those are dropped. */
    private static final Index<Receipt> LARGE_RESULTS = RECEIPTS.index(Receipts::dueKey);

    private static final Table<Ledger> LEDGER = new Table<>(
            45, "receipt-ledger", ClusterVersion.V4, RowCodec.of(Ledger::write, Ledger::read), _ -> LEDGER_KEY, _ -> 0);

    /** A restore empties both tables, and its index floor then expires all earlier tickets. */
    public static final StateModule MODULE =
            new StateModule(List.of(TableDescriptor.internal(RECEIPTS), TableDescriptor.internal(LEDGER)), List.of());

    /**
     * @param horizon exceeds the base of every dropped receipt
     * @param charged the sum of the receipts' charges
     */
    private record Ledger(long horizon, long charged) {
        static final Ledger EMPTY = new Ledger(0, 0);

        void write(MsgpackWriter out) {
            out.int64(horizon);
            out.int64(charged);
        }

        static Ledger read(MsgpackReader in) {
            return new Ledger(in.int64(), in.int64());
        }
    }

    private static final class ReceiptCodec implements RowCodec<Receipt> {
        @Override
        public void write(Receipt row, MsgpackWriter out) {
            writeCompared(row, out);
            out.bytes(row.result());
        }

        /** Omits the result, whose encoding depends on the release that applied the command. */
        @Override
        public void writeCompared(Receipt row, MsgpackWriter out) {
            out.rawString(row.key());
            out.int64(row.index());
            out.int64(row.charge());
        }

        @Override
        public Receipt read(MsgpackReader in) {
            return new Receipt(in.rawString(), in.int64(), in.int32(), in.bytes());
        }
    }

    private Receipts() {}

    public static @Nullable Receipt find(StateReader state, Ticket ticket) {
        return state.table(RECEIPTS).rows().get(key(ticket));
    }

    /** Returns whether a ticket without a receipt may have had one. */
    public static boolean isExpired(StateReader state, long floor, Ticket ticket) {
        return ticket.base() < Math.max(floor, ledger(state).horizon());
    }

    /** Returns why the current command must not be applied, or null if its ticket is unused. */
    public static @Nullable Skipped check(Transaction transaction, long floor, Ticket ticket) {
        if (find(transaction, ticket) != null) {
            return Skipped.DUPLICATE;
        }
        return ticket.base() >= transaction.index() || isExpired(transaction, floor, ticket) ? Skipped.EXPIRED : null;
    }

    /**
     * Stores the receipt of the current command, and enforces the limits. These writes are not among the
     * command's changes, so neither history nor watchers see them.
     */
    public static void add(Transaction transaction, Ticket ticket, Record request, @Nullable Object result) {
        long index = transaction.index();
        int allowance = ReceiptResults.allowance(request, result);
        Receipt receipt = new Receipt(
                Bytes.wrap(key(ticket)), index, BASE_CHARGE + allowance, ReceiptResults.encode(result, allowance));
        TableEditor<Receipt> receipts = transaction.table(RECEIPTS);
        receipts.put(receipt, index);

        Ledger ledger = ledger(transaction);
        long horizon = ledger.horizon();
        long charged = ledger.charged() + receipt.charge();
        boolean separateLimits = ReplayRule.RECEIPT_RESULTS.appliesTo(transaction);
        while (separateLimits ? receipts.rows().size() > MAX_COUNT : charged > MAX_BYTES) {
            Receipt oldest = Objects.requireNonNull(receipts.rows().first());
            receipts.remove(oldest.key().array(), index);
            charged -= oldest.charge();
            horizon = Math.max(horizon, ByteBuffer.wrap(oldest.key().array()).getLong() + 1);
        }
        while (charged - (long) SIMPLE_CHARGE * receipts.rows().size() > MAX_BYTES) {
            Receipt due = Objects.requireNonNull(receipts.rows(LARGE_RESULTS).first());
            receipts.put(new Receipt(due.key(), due.index(), SIMPLE_CHARGE, null), index);
            charged -= due.charge() - SIMPLE_CHARGE;
        }
        transaction.table(LEDGER).put(new Ledger(horizon, charged), index);
    }

    private static byte @Nullable [] dueKey(Receipt receipt) {
        if (receipt.charge() <= SIMPLE_CHARGE) {
            return null;
        }
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(receipt.index() + RESULT_LIFETIME / receipt.charge())
                .putLong(receipt.index())
                .array();
    }

    /** Returns the estimated memory of a state without its receipts, which do not count toward the store quota. */
    public static long bytesWithout(StateSnapshot state) {
        return state.heapBytes()
                - state.tables().get(RECEIPTS.position()).heapBytes()
                - state.tables().get(LEDGER.position()).heapBytes();
    }

    private static Ledger ledger(StateReader state) {
        return Objects.requireNonNullElse(state.table(LEDGER).rows().get(LEDGER_KEY), Ledger.EMPTY);
    }

    private static byte[] key(Ticket ticket) {
        return ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(ticket.base())
                .putLong(ticket.high())
                .putLong(ticket.low())
                .array();
    }
}
