package dev.praetor.state.config;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Scope;

/**
 * A query over config entries. As in Consul, its index is that of the whole table, but a blocking query wakes only for
 * the entries that it reads.
 */
interface EntryQuery<T> extends Query<T> {

    default Scope scope() {
        return Scope.LOCAL;
    }

    @Override
    default @Unsigned long sharedIndex(StateSnapshot snapshot) {
        return snapshot.table(ConfigTables.ENTRIES).lastChange(scope());
    }
}
