package dev.praetor.model.history;

import dev.praetor.model.wire.MsgpackException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The kinds of objects that have a history. Journals store the ordinals, so new kinds go at the end. */
public enum HistoryKind {
    KEY("key"),
    NODE("node"),
    SERVICE("service"),
    CHECK("check"),
    CONFIG("config"),
    TOKEN("token"),
    POLICY("policy"),
    ROLE("role"),
    AUTH_METHOD("auth-method"),
    BINDING_RULE("binding-rule"),
    RESTORE("restore"),
    /** A leader election. It changes no data, so it is listed only on request. */
    LEADER("leader"),
    /** The start or end of a candidate. It changes no stored data. */
    TRIAL("trial");

    private static final List<HistoryKind> ALL = List.of(values());

    private final String text;

    HistoryKind(String text) {
        this.text = text;
    }

    /** Returns the name in the HTTP API. */
    public String text() {
        return text;
    }

    @SuppressWarnings("EnumOrdinal") // the order is part of the stored format
    public int code() {
        return ordinal();
    }

    public static HistoryKind ofCode(int code) {
        if (code < 0 || code >= ALL.size()) {
            throw new MsgpackException("unknown history kind " + code);
        }
        return ALL.get(code);
    }

    /** Returns the kind with this name, or null. */
    public static @Nullable HistoryKind parse(String text) {
        return ALL.stream().filter(kind -> kind.text.equals(text)).findFirst().orElse(null);
    }

    /** Whether a version has values that users choose, and that can therefore be hidden and erased. */
    public boolean mayHoldSecrets() {
        return this == KEY || this == CONFIG || isCatalog();
    }

    /** Whether the objects belong to a node. */
    public boolean isCatalog() {
        return this == NODE || this == SERVICE || this == CHECK;
    }
}
