package dev.praetor.state;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of applying one command.
 *
 * @param result {@code null} for none, an {@link dev.praetor.state.command.ApplyError} if the command was rejected, or
 *     the value that its {@link dev.praetor.state.command.CommandType} documents
 * @param changes the old and new version of each touched row
 * @param replaced whether the whole state was replaced, in which case any row may have changed
 */
public record Applied(@Nullable Object result, ChangeSet changes, boolean replaced) {

    public Applied(@Nullable Object result, ChangeSet changes) {
        this(result, changes, false);
    }
}
