package dev.praetor.state;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.table.TableVersion;
import java.util.List;

/**
 * The data of a restore in progress, invisible to queries. It is part of the replicated state, so a server that
 * installs a Raft snapshot mid-restore finishes it like the others. Immutable.
 *
 * @param id identifies the restore
 * @param next the sequence number of the next step
 * @param index the highest index seen in the restored data
 * @param part the start of an incomplete record
 * @param tables a version of each table, in position order
 */
public record Staging(String id, long next, @Unsigned long index, Bytes part, List<TableVersion<?>> tables) {

    public Staging with(List<TableVersion<?>> newTables) {
        return new Staging(id, next, index, part, newTables);
    }
}
