package dev.praetor.server.journal;

import dev.praetor.model.history.HistoryKind;
import java.util.List;

/** A part of the journal with its own size limit, so that flapping checks cannot push out the history of keys. */
public enum Section {
    KEYS(0),
    /** Also has the trials, which thus last as long as the health transitions that they explain. */
    CATALOG(1),
    /** Config entries, ACL objects, restores and elections. */
    CONFIG(2);

    public static final List<Section> ALL = List.of(values());

    private final int number;

    Section(int number) {
        this.number = number;
    }

    /** Returns the position in {@link #ALL}. */
    int number() {
        return number;
    }

    public static Section of(HistoryKind kind) {
        if (kind == HistoryKind.KEY) {
            return KEYS;
        }
        return kind.isCatalog() || kind == HistoryKind.TRIAL ? CATALOG : CONFIG;
    }
}
