package dev.praetor.agent.config.key;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of an agent setting. Only this package can create or modify a key, and does so during class
 * initialization. Keys are immutable afterwards.
 *
 * @param <T> the type of the setting's value
 */
public final class Key<T> {

    private final String name;
    private final Kind kind;
    private final T defaultValue;
    private final boolean reloadable;
    private final List<String> debugFields;
    private Scope scope;
    private String seedAdvice = "";
    private boolean secret;
    private String description = "";
    private NonPositive nonPositive = NonPositive.UNCHANGED;
    private @Nullable T devDefault;
    private @Nullable T serverDefault;
    private @Nullable String alias;
    private @Nullable String singular;
    private @Nullable Key<T> replacement;

    Key(String name, Kind kind, T defaultValue, boolean reloadable, Scope scope, List<String> debugFields) {
        this.scope = scope;
        this.name = name;
        this.kind = kind;
        this.defaultValue = defaultValue;
        this.reloadable = reloadable;
        this.debugFields = debugFields;
    }

    /** The dotted path. {@code []} follows the name of a repeated block, as in {@code audit.sink[].path}. */
    public String name() {
        return name;
    }

    /** The dotted path from the enclosing repeated block, or from the root if there is none. */
    public String relativeName() {
        int block = name.lastIndexOf("[].");
        return block < 0 ? name : name.substring(block + "[].".length());
    }

    public Kind kind() {
        return kind;
    }

    /** The default on a client agent without {@code -dev}. */
    public T defaultValue() {
        return defaultValue;
    }

    public T defaultValue(boolean dev, boolean server) {
        if (dev && devDefault != null) {
            return devDefault;
        }
        return server && serverDefault != null ? serverDefault : defaultValue;
    }

    Key<T> inDev(T value) {
        devDefault = value;
        return this;
    }

    Key<T> onServers(T value) {
        serverDefault = value;
        return this;
    }

    /** For a duration, the meaning of zero and negative values. */
    public NonPositive nonPositive() {
        return nonPositive;
    }

    Key<T> nonPositive(NonPositive value) {
        nonPositive = value;
        return this;
    }

    public boolean reloadable() {
        return reloadable;
    }

    public Scope scope() {
        return scope;
    }

    /** Overrides the scope of the key's group. */
    Key<T> scope(Scope value) {
        scope = value;
        return this;
    }

    /** For {@link Scope#SEED}, how to change a running cluster, such as {@code run praetor keyring}. */
    public String seedAdvice() {
        return seedAdvice;
    }

    Key<T> seed(String advice) {
        seedAdvice = advice;
        return scope(Scope.SEED);
    }

    /** Whether a value that servers share may hold credentials, so that reports and snapshots must omit it. */
    public boolean isSecret() {
        return secret;
    }

    Key<T> secret() {
        secret = true;
        return this;
    }

    /** The fields of {@code DebugConfig} in {@code agent/self} that show the value unchanged. */
    public List<String> debugFields() {
        return debugFields;
    }

    public String description() {
        return description;
    }

    /** Sets the description, in Markdown. */
    Key<T> doc(String value) {
        description = value;
        return this;
    }

    /** Another name in the same block, accepted without a warning. */
    public @Nullable String alias() {
        return alias;
    }

    Key<T> alias(String value) {
        alias = value;
        return this;
    }

    /** For a list of definitions, the block that adds one element. */
    public @Nullable String singular() {
        return singular;
    }

    Key<T> singular(String value) {
        singular = value;
        return this;
    }

    /** For a deprecated name, the key that receives its value. */
    public @Nullable Key<T> replacement() {
        return replacement;
    }

    Key<T> replacedBy(Key<T> value) {
        replacement = value;
        return this;
    }

    @Override
    public String toString() {
        return name;
    }
}
