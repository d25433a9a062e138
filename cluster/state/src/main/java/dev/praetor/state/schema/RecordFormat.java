package dev.praetor.state.schema;

import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import java.util.function.Consumer;

/** Converts between table rows and one type of Consul snapshot record. Stateless. */
public interface RecordFormat {

    RecordType type();

    /** Writes all records, in an order that depends only on the state. */
    void write(StateReader state, Sink sink);

    /**
     * Loads one record, preserving its indexes.
     *
     * @return false to keep the record verbatim instead
     * @throws dev.praetor.model.wire.MsgpackException if the record is malformed
     */
    boolean load(MsgpackReader in, Target target);

    /**
     * Returns whether records that were kept verbatim are migrated. Must be false if {@link #load} can return false.
     */
    default boolean migratesKeptRecords() {
        return true;
    }

    /** Receives the records of a snapshot that is being written. */
    interface Sink {

        /** Adds a record whose value {@code encoder} writes. */
        void add(Consumer<MsgpackWriter> encoder);
    }

    /** The state that is being restored. */
    interface Target {

        Transaction tables();

        /** Reports an index in a record, so that the restored state continues above it. */
        void observe(@Unsigned long index);

        default void observe(RaftIndex indexes) {
            observe(indexes.createIndex());
            observe(indexes.modifyIndex());
        }
    }
}
