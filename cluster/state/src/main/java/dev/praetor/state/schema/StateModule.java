package dev.praetor.state.schema;

import dev.praetor.state.command.CommandType;
import java.util.List;

/** The tables and log commands of one feature package. */
public record StateModule(List<TableDescriptor> tables, List<CommandType> commands) {

    public StateModule {
        tables = List.copyOf(tables);
        commands = List.copyOf(commands);
    }
}
