package dev.praetor.state.snapshot;

import dev.praetor.base.Bytes;
import dev.praetor.model.connect.CAConfiguration;
import dev.praetor.model.connect.CAConfigurationCodec;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.snapshot.format.StateException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Splits a snapshot's state into restore steps that each fit in a log entry. Only the current step is held in memory.
 * Not thread-safe.
 */
public final class RestoreSteps {

    /** The approximate size of a step. A longer record is split across steps. */
    static final int STEP_BYTES = 256 << 10;

    /** Consul's later log entries need indexes below the restore's, even if its index is about to exceed 32 bits. */
    private static final long MIN_TAKEOVER_SKIP = 100_000;

    private final String id;
    private final StateStream state;
    private final ArrayDeque<RestoreRequest> ready = new ArrayDeque<>();
    private final UnaryOperator<CAConfiguration> admitCa;
    private final KeptIntentions intentions = new KeptIntentions();

    /** The records that follow the snapshot's own; null until those have been read. */
    private @Nullable ArrayDeque<byte[]> additions;

    private @Nullable LongUnaryOperator skip;
    private long sequence;
    private long keys;
    private byte @Nullable [] lookahead;
    private boolean finished;
    private @Nullable Bytes commitData;

    /**
     * @param id a unique ID for the restore
     */
    public RestoreSteps(String id, InputStream state) {
        this(id, state, UnaryOperator.identity());
    }

    /**
     * @param admitCa returns the CA configuration to store in place of the snapshot's
     */
    public RestoreSteps(String id, InputStream state, UnaryOperator<CAConfiguration> admitCa) {
        this.admitCa = admitCa;
        this.id = id;
        this.state = new StateStream(state);
    }

    /**
     * Returns the steps that restore another cluster's snapshot, whose clients may have seen later indexes. The first step
     * carries the resulting index, so every release applies it in the same way.
     */
    public static RestoreSteps forRebuild(String id, InputStream state, UnaryOperator<CAConfiguration> admitCa) {
        RestoreSteps steps = new RestoreSteps(id, state, admitCa);
        steps.skip = RestoreRequest::indexesToSkip;
        return steps;
    }

    /** Returns the steps that copy a running Consul cluster's state, whose rows keep their indexes. */
    public static RestoreSteps forTakeover(String id, InputStream state, UnaryOperator<CAConfiguration> admitCa) {
        RestoreSteps steps = new RestoreSteps(id, state, admitCa);
        steps.skip = index -> Math.max(RestoreRequest.indexesToSkip(index), MIN_TAKEOVER_SKIP);
        steps.commitData = RestoreRequest.KEEP_INDEXES;
        return steps;
    }

    /**
     * Returns the next step, or null after the commit.
     *
     * @throws StateException if the state is corrupt
     */
    public @Nullable RestoreRequest next() throws IOException {
        if (ready.isEmpty() && !finished) {
            read();
        }
        return ready.poll();
    }

    /** Returns how many keys the commit may copy, to give them its index. */
    public long reindexedKeys() {
        return commitData == null ? keys : 0;
    }

    /** Returns the step that aborts the restore. */
    public RestoreRequest abort() {
        return new RestoreRequest(id, RestoreRequest.ABORT, 0, null);
    }

    private void read() throws IOException {
        if (sequence == 0) {
            byte[] header = state.header();
            add(RestoreRequest.BEGIN, skip == null ? header : RecordReader.raiseIndex(header, skip));
            lookahead = nextRecord();
            return;
        }
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        byte[] record = lookahead;
        while (record != null && records.size() + record.length <= STEP_BYTES) {
            records.write(record, 0, record.length);
            record = nextRecord();
        }
        lookahead = record;
        if (records.size() > 0) {
            add(RestoreRequest.RECORDS, records.toByteArray());
            return;
        }
        if (record == null) {
            finished = true;
            ready.add(new RestoreRequest(id, RestoreRequest.COMMIT, sequence, commitData));
            return;
        }
        addParts(record);
        lookahead = nextRecord();
    }

    private byte @Nullable [] nextRecord() throws IOException {
        byte[] record = additions == null ? state.next() : null;
        if (record == null) {
            if (additions == null) {
                additions = new ArrayDeque<>(intentions.additions());
            }
            return additions.poll();
        }
        intentions.observe(record);
        if (record[0] == RecordType.KVS.number()) {
            keys++;
        }
        if (record[0] != RecordType.CONNECT_CA_CONFIG.number()) {
            return record;
        }
        CAConfiguration saved =
                MsgpackReader.decode(Arrays.copyOfRange(record, 1, record.length), CAConfigurationCodec.INSTANCE);
        CAConfiguration admitted = admitCa.apply(saved);
        if (admitted.equals(saved)) {
            return record;
        }
        MsgpackWriter replacement = new MsgpackWriter();
        replacement.rawByte(record[0]);
        replacement.value(admitted, CAConfigurationCodec.INSTANCE);
        return replacement.toByteArray();
    }

    private void addParts(byte[] record) {
        int offset = 0;
        while (record.length - offset > STEP_BYTES) {
            add(
                    RestoreRequest.PART,
                    Bytes.copyOf(record, offset, offset + STEP_BYTES).array());
            offset += STEP_BYTES;
        }
        add(RestoreRequest.RECORDS, Bytes.copyOf(record, offset, record.length).array());
    }

    private void add(String operation, byte[] data) {
        ready.add(new RestoreRequest(id, operation, sequence, Bytes.wrap(data)));
        sequence++;
    }
}
