package dev.praetor.state.schema;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.TableVersion;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables and log commands that a state machine knows. Immutable. */
public final class Schema {

    private final List<StateModule> modules;
    private final List<TableDescriptor> descriptors;
    private final List<TableDescriptor> baseline;
    private final Map<Feature, List<TableDescriptor>> descriptorsByFeature;
    private final List<Table<?>> tables;
    private final List<CommandType> commands;
    private final Map<String, Table<?>> tablesByName = new HashMap<>();
    private final Map<RecordType, RecordFormat> formats = new EnumMap<>(RecordType.class);
    private final @Nullable CommandType[] commandsByNumber = new CommandType[CommandType.MAX_NUMBER + 1];

    private Schema(List<StateModule> modules) {
        this.modules = List.copyOf(modules);
        descriptors = modules.stream()
                .flatMap(module -> module.tables().stream())
                .sorted(Comparator.comparingInt(descriptor -> descriptor.table().position()))
                .toList();
        baseline = descriptors.stream()
                .filter(descriptor -> descriptor.table().version() == ClusterVersion.BASELINE)
                .toList();
        descriptorsByFeature = descriptors.stream()
                .filter(descriptor -> descriptor.feature() != null)
                .collect(Collectors.groupingBy(TableDescriptor::feature, Collectors.toUnmodifiableList()));
        tables = descriptors.stream().<Table<?>>map(TableDescriptor::table).toList();
        commands = modules.stream()
                .flatMap(module -> module.commands().stream())
                .sorted(Comparator.comparingInt(CommandType::number))
                .toList();
        descriptors.forEach(this::register);
        commands.forEach(this::register);
    }

    /**
     * Combines modules.
     *
     * @throws IllegalArgumentException if two declarations conflict or the table positions have a gap
     */
    public static Schema of(List<StateModule> modules) {
        return new Schema(modules);
    }

    private void register(TableDescriptor descriptor) {
        Table<?> table = descriptor.table();
        if (table.position() != tablesByName.size()) {
            throw new IllegalArgumentException("table " + table + " has position " + table.position()
                    + ", but the next free position is " + tablesByName.size());
        }
        if (tablesByName.put(table.name(), table) != null) {
            throw new IllegalArgumentException("two tables are named " + table);
        }
        RecordFormat format = descriptor.records();
        if (format != null && table.version() != ClusterVersion.BASELINE && descriptor.feature() == null) {
            throw new IllegalArgumentException("table " + table + " has snapshot records, but no feature loads them");
        }
        if (format != null && formats.put(format.type(), format) != null) {
            throw new IllegalArgumentException("table " + table + " uses snapshot record type " + format.type()
                    + ", which belongs to another table");
        }
    }

    private void register(CommandType command) {
        CommandType other = commandsByNumber[command.number()];
        if (other != null) {
            throw new IllegalArgumentException(
                    "commands " + other + " and " + command + " both have type number " + command.number());
        }
        commandsByNumber[command.number()] = command;
    }

    /** Returns this schema extended by a module. */
    public Schema with(StateModule module) {
        return new Schema(Stream.concat(modules.stream(), Stream.of(module)).toList());
    }

    /** Returns all tables, in position order. */
    public List<Table<?>> tables() {
        return tables;
    }

    /** Returns the descriptors of all tables, in position order. */
    public List<TableDescriptor> descriptors() {
        return descriptors;
    }

    /** Returns the descriptors of the tables that every Raft snapshot has, in position order. */
    public List<TableDescriptor> baseline() {
        return baseline;
    }

    /** Returns the descriptors of the tables that are loaded with a feature, in position order. */
    public List<TableDescriptor> descriptors(Feature feature) {
        return descriptorsByFeature.getOrDefault(feature, List.of());
    }

    public @Nullable Table<?> table(String name) {
        return tablesByName.get(name);
    }

    /** Returns the format of a snapshot record type, or null if no table holds such records. */
    public @Nullable RecordFormat format(RecordType type) {
        return formats.get(type);
    }

    /** Returns all command types, in type number order. */
    public List<CommandType> commands() {
        return commands;
    }

    public @Nullable CommandType command(int number) {
        return number >= 0 && number < commandsByNumber.length ? commandsByNumber[number] : null;
    }

    /** Returns the features that tables are loaded with, sorted by name. */
    public List<Feature> loadedFeatures() {
        return descriptorsByFeature.keySet().stream()
                .sorted(Comparator.comparing(Feature::name))
                .toList();
    }

    /** Returns the state before the first command. */
    public StateSnapshot emptyState() {
        return StateSnapshot.of(
                0,
                0,
                0,
                tables.stream().<TableVersion<?>>map(TableVersion::empty).toList());
    }
}
