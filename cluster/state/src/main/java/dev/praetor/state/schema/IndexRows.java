package dev.praetor.state.schema;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import java.util.function.ObjLongConsumer;

/** Converts between a feature's bookkeeping and rows of Consul's index table. Stateless. */
public interface IndexRows {

    /** The prefix that Consul 1.13 and later give to the names of catalog rows that were not imported from a peer. */
    String LOCAL_PREFIX = "peer.~:";

    /** Reports each row's name and index. Rows with index 0 are dropped, and the highest index of a name wins. */
    void write(StateReader state, ObjLongConsumer<String> rows);

    /**
     * Loads a row after all records are loaded.
     *
     * @param name the row's name without {@link #LOCAL_PREFIX}
     * @return whether the row belongs to this feature
     */
    boolean load(Transaction tables, String name, @Unsigned long index);
}
