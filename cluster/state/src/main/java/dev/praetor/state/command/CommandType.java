package dev.praetor.state.command;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.wire.Codec;
import dev.praetor.state.table.Transaction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The descriptor of one type of log command. Each type is declared once, as a constant in its feature's module, so
 * types are compared by identity. Immutable.
 */
public final class CommandType {

    /** The highest type number. The next two mark chunks and no-op entries, and the top bit is the ignorable flag. */
    public static final int MAX_NUMBER = 125;

    private final String name;
    private final int number;
    private final ClusterVersion version;
    private final Codec<? extends Record> codec;
    private final CommandHandler<Record> handler;
    private final String metric;
    private final Function<Record, @Nullable String> operation;
    private final boolean ignorable;
    private final @Nullable Feature loads;

    private CommandType(
            String name,
            int number,
            ClusterVersion version,
            Codec<? extends Record> codec,
            CommandHandler<Record> handler,
            String metric,
            Function<Record, @Nullable String> operation,
            boolean ignorable,
            @Nullable Feature loads) {
        if (number < 0 || number > MAX_NUMBER) {
            throw new IllegalArgumentException(
                    "command " + name + " has type number " + number + "; use 0 to " + MAX_NUMBER);
        }
        this.name = name;
        this.number = number;
        this.version = version;
        this.codec = codec;
        this.handler = handler;
        this.metric = metric;
        this.operation = operation;
        this.ignorable = ignorable;
        this.loads = loads;
    }

    /**
     * Declares a command type.
     *
     * @param name identifies the type in error messages
     * @param number the type byte in the log; Consul's number if Consul has the command
     * @param version the version that a cluster must have before the command is proposed
     * @param metric the name of the apply timer
     */
    public static <C extends Record> CommandType of(
            String name, int number, ClusterVersion version, Codec<C> codec, CommandHandler<C> handler, String metric) {
        return of(name, number, version, codec, handler, metric, _ -> null);
    }

    /**
     * Declares a command type whose metric has an {@code op} label.
     *
     * @param operation extracts the label, which must come from a small fixed set
     */
    @SuppressWarnings("unchecked") // the codec, handler and operation share one request type
    public static <C extends Record> CommandType of(
            String name,
            int number,
            ClusterVersion version,
            Codec<C> codec,
            CommandHandler<C> handler,
            String metric,
            Function<C, @Nullable String> operation) {
        return new CommandType(
                name,
                number,
                version,
                codec,
                (CommandHandler<Record>) handler,
                metric,
                (Function<Record, @Nullable String>) operation,
                false,
                null);
    }

    /**
     * Returns this type with the flag that lets a server skip it if it does not know the type. Skipping makes replicas
     * differ, so new commands need a cluster version instead.
     */
    public CommandType asIgnorable() {
        return new CommandType(name, number, version, codec, handler, metric, operation, true, loads);
    }

    /** Returns this type for a command that needs the restored records of a feature in their tables. */
    public CommandType loading(Feature feature) {
        return new CommandType(name, number, version, codec, handler, metric, operation, ignorable, feature);
    }

    /** Returns the feature whose restored records are loaded before this command, if any. */
    public @Nullable Feature loads() {
        return loads;
    }

    public String name() {
        return name;
    }

    /** Returns the type byte that precedes the command in the log. */
    public int number() {
        return number;
    }

    /** Returns the version that a cluster must have before this command is proposed. */
    public ClusterVersion version() {
        return version;
    }

    /** Returns whether a server that does not know this type may skip it. */
    public boolean ignorable() {
        return ignorable;
    }

    public Codec<? extends Record> codec() {
        return codec;
    }

    /** Applies a request of this type; see {@link CommandHandler#apply}. */
    public @Nullable Object apply(Record request, Transaction transaction) {
        return handler.apply(request, transaction);
    }

    /** Returns the name of the apply timer. */
    public String metric() {
        return metric;
    }

    /** Returns the request's operation, or {@code null} if the type has only one. */
    public @Nullable String operation(Record request) {
        return operation.apply(request);
    }

    @Override
    public String toString() {
        return name;
    }
}
