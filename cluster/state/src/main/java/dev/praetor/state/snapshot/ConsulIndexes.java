package dev.praetor.state.snapshot;

import dev.praetor.state.StateSnapshot;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.schema.TableDescriptor;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/** Derives the rows of Consul's index table from the state, for snapshots (wire-rpc.md, record 16). */
final class ConsulIndexes {

    private ConsulIndexes() {}

    /** Returns the index for each row name, omitting rows whose index is 0. */
    static SortedMap<String, Long> of(Schema schema, StateSnapshot state) {
        SortedMap<String, Long> rows = new TreeMap<>();
        ObjLongConsumer<String> raise = (name, index) -> {
            if (index != 0) {
                rows.merge(name, index, Math::max);
            }
        };
        for (TableDescriptor descriptor : schema.descriptors()) {
            if (descriptor.hasIndexRow()) {
                raise.accept(
                        descriptor.table().name(),
                        state.table(descriptor.table()).lastChange());
            }
            if (descriptor.indexRows() != null) {
                descriptor.indexRows().write(state, raise);
            }
        }
        return rows;
    }
}
