package dev.praetor.state.kv;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.AllowedNames;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.request.PageInfo;
import dev.praetor.model.request.Paging;
import dev.praetor.state.Indexed;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.interest.Query;
import dev.praetor.state.table.Interest;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Scope;
import dev.praetor.state.tree.Cursor;
import dev.praetor.state.tree.OrderedTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Lists a page of the readable keys under a prefix. The cost depends on the size of the page: earlier keys, hidden keys
 * and the rest of a group are skipped with seeks. That is why this query holds the permissions.
 *
 * @param watched the prefix or a parent of it; see {@link KeyReads#watchedPrefix}
 * @param separator groups names as in {@link ListKeyNames}; empty for no grouping
 */
public record PageKeys(
        Bytes prefix, Bytes watched, boolean namesOnly, Bytes separator, Paging paging, Authorizer authorizer)
        implements Query<PageKeys.Result> {

    /**
     * A page.
     *
     * @param hidden whether any key under the prefix is not readable. If this described only the page, a caller could
     *     find hidden names by moving the cursor
     */
    public record Result(List<DirEntry> entries, List<Bytes> names, PageInfo page, boolean hidden) {}

    @Override
    public Indexed<Result> run(StateSnapshot snapshot) {
        OrderedTree<DirEntry> rows = snapshot.table(KeyTables.KEYS).rows();
        AllowedNames allowed = authorizer.allowedNames(Resource.KEY, Access.READ);
        ByteSearch separators = new ByteSearch(separator);
        List<DirEntry> entries = new ArrayList<>();
        List<Bytes> names = new ArrayList<>();
        Bytes last = paging.after();
        Bytes next = Bytes.EMPTY;
        int count = 0;
        Cursor<DirEntry> cursor = rows.from(row(last.compareTo(prefix) > 0 ? last : prefix));
        while (cursor.next() && cursor.value().key().startsWith(prefix)) {
            DirEntry entry = cursor.value();
            byte[] firstAllowed = allowed.firstAllowed(entry.key().array());
            if (!Arrays.equals(firstAllowed, entry.key().array())) {
                if (firstAllowed == null) {
                    break;
                }
                cursor.seek(row(Bytes.wrap(firstAllowed)));
                continue;
            }
            Bytes name = entry.key();
            int end = separator.isEmpty() ? -1 : separators.find(name, prefix.length());
            if (end >= 0) {
                name = name.slice(0, end + separator.length());
                cursor.seek(KeyBuilder.successor(row(name)));
            }
            if (name.compareTo(last) <= 0) {
                continue;
            }
            if (paging.isFull(count)) {
                next = last;
                break;
            }
            count++;
            last = name;
            if (needsValues()) {
                entries.add(entry);
            } else if (!paging.count()) {
                names.add(name);
            }
        }
        return snapshot.indexed(
                KeyIndexes.list(snapshot, Scope.LOCAL, prefix, watched, !rows.hasPrefix(row(prefix))),
                new Result(entries, names, new PageInfo(count, next), hidesAny(rows, allowed)));
    }

    /** Seeks from one denied range to the next. */
    private boolean hidesAny(OrderedTree<DirEntry> rows, AllowedNames allowed) {
        Cursor<DirEntry> cursor = rows.from(row(prefix));
        while (cursor.next() && cursor.value().key().startsWith(prefix)) {
            byte[] key = cursor.value().key().array();
            if (!Arrays.equals(allowed.firstAllowed(key), key)) {
                return true;
            }
            byte[] denied = allowed.firstDenied(key);
            if (denied == null) {
                break;
            }
            cursor.seek(row(Bytes.wrap(denied)));
        }
        return false;
    }

    /** Returns whether the result includes the values of keys. */
    public boolean needsValues() {
        return !namesOnly && !paging.count();
    }

    private static byte[] row(Bytes key) {
        return KeyTables.rowKey(Scope.LOCAL, key);
    }

    @Override
    public Interest interest() {
        return new Interest.Prefix(Scope.LOCAL, watched);
    }

    @Override
    public long retainedBytes() {
        return authorizer.retainedBytes();
    }
}
