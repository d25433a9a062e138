package dev.praetor.state.acl;

import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.Table;
import java.util.ArrayList;
import java.util.List;

/** Reads the ACL rows with the given IDs, in that order. Skips unknown and repeated IDs. */
public record GetAclRows<R>(Table<R> table, List<String> ids) implements Query<List<R>> {

    public GetAclRows {
        ids = ids.stream().map(Names::lower).distinct().toList();
    }

    @Override
    public Indexed<List<R>> run(StateSnapshot snapshot) {
        List<R> rows = new ArrayList<>();
        for (String id : ids) {
            R row = snapshot.table(table).rows().get(AclTables.key(id));
            if (row != null) {
                rows.add(GetAclRow.resolveLinks(snapshot, row));
            }
        }
        return snapshot.indexed(LinkedTables.index(snapshot, table), List.copyOf(rows));
    }

    @Override
    public Interest interest() {
        return LinkedTables.interest(table);
    }
}
