package dev.praetor.state.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.Names;

/**
 * Identifies the objects of history records. A subject is the same for all records of one object, and orders the
 * records of one command. Journals store subjects, so their encoding must not change.
 */
public final class Subjects {

    private static final byte[] NO_SCOPE = {};

    private Subjects() {}

    /**
     * Returns a record's subject. Services and checks include their exact service name, on which permissions depend,
     * so a renamed instance is another object.
     */
    public static Bytes of(HistoryRecord record) {
        return of(record.kind(), record.name(), record.node(), record.id());
    }

    static Bytes of(HistoryKind kind, Bytes name, String node, String id) {
        KeyBuilder subject = new KeyBuilder(NO_SCOPE).raw(new byte[] {(byte) kind.code()});
        switch (kind) {
            case SERVICE, CHECK -> subject.name(node).name(id).raw(name.array());
            case POLICY, ROLE, TRIAL -> subject.name(id);
            default -> subject.raw(normalize(kind, name).array());
        }
        return Bytes.wrap(subject.build());
    }

    /** Returns a name in the form that lookups compare. Only keys are case-sensitive. */
    public static Bytes normalize(HistoryKind kind, Bytes name) {
        return kind == HistoryKind.KEY ? name : Bytes.of(Names.lower(name.utf8()));
    }

    /** Returns the name of a config entry in history records. */
    public static Bytes configName(String kind, String name) {
        return Bytes.of(kind + "/" + name);
    }
}
