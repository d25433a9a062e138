package dev.praetor.state.acl;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.schema.IndexRows;
import dev.praetor.state.system.Counter;
import dev.praetor.state.system.Counters;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;
import java.util.function.ObjLongConsumer;

/** The row of Consul's index table that records the ACL bootstrap. */
final class BootstrapIndexRow implements IndexRows {

    @Override
    public void write(StateReader state, ObjLongConsumer<String> rows) {
        rows.accept(Counter.ACL_BOOTSTRAP, Counters.get(state, Counter.ACL_BOOTSTRAP));
    }

    @Override
    public boolean load(Transaction tables, String name, @Unsigned long index) {
        if (!name.equals(Counter.ACL_BOOTSTRAP)) {
            return false;
        }
        Counters.raise(tables, Counter.ACL_BOOTSTRAP, index);
        return true;
    }
}
