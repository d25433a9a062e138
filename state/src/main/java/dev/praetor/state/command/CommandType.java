package dev.praetor.state.command;

import dev.praetor.model.feature.Feature;
import dev.praetor.model.wire.Codec;
import org.jspecify.annotations.Nullable;

/** A type of log command. */
public interface CommandType {

    String name();

    int number();

    /** Returns the feature that every server must support before this command is proposed. */
    Feature feature();

    Codec<? extends Record> codec();

    String metric();

    @Nullable
    String operation(Record request);
}
