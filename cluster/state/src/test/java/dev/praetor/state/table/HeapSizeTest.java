package dev.praetor.state.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.model.config.EntryKind;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.state.RandomCommands;
import dev.praetor.state.catalog.TagCounts;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.StateModules;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeapSizeTest {

    @Test
    void runningTotalEqualsThatOfRebuiltTables() {
        RandomCommands commands = new RandomCommands(Seed.VALUE);
        StateMachine machine = new StateMachine();
        for (int index = 1; index <= 3_000; index++) {
            machine.apply(index, commands.next(index));
        }

        assertThat(machine.snapshot().heapBytes()).isPositive();
        for (TableVersion<?> table : machine.snapshot().tables()) {
            assertThat(table.heapBytes()).as(table.table().name()).isEqualTo(rebuiltBytes(table));
        }
    }

    private static <R> long rebuiltBytes(TableVersion<R> table) {
        TableEditor<R> editor = TableVersion.empty(table.table()).edit();
        table.rows().prefix(new byte[0]).toList().forEach(row -> editor.put(row, 1));
        return editor.freeze().heapBytes();
    }

    @Test
    void growthOfAListIsExactForAnyInsertionOrRemoval() {
        List<List<String>> lists = List.of(
                List.of(),
                List.of("a"),
                List.of("a", "a"),
                List.of("a", "b".repeat(20), "a"),
                List.of("c".repeat(90), "a"));
        for (List<String> before : lists) {
            for (List<String> after : lists) {
                assertThat(HeapSize.growth(before, after)).isEqualTo(HeapSize.of(after) - HeapSize.of(before));
            }
        }
    }

    @Test
    void countsTwoBytesPerCharacterOutsideLatin1() {
        assertThat(HeapSize.of("x".repeat(1_000))).isEqualTo(1_040);
        assertThat(HeapSize.of("x".repeat(999) + "€")).isEqualTo(2_040);
    }

    @Test
    void tagCountsTrackTheirSize() {
        TagCounts one = TagCounts.EMPTY.plus(List.of("a"), 1);
        TagCounts two = one.plus(List.of("a", "b"), 1);

        assertThat(HeapSize.of(two)).isPositive().isEqualTo(2 * HeapSize.of(one));
        assertThat(HeapSize.of(two.plus(List.of("a", "b"), -1))).isEqualTo(HeapSize.of(one));
    }

    /** Any other class would count as a small object, whatever it holds. */
    @Test
    void commandsHoldOnlyMeasurableTypes() {
        Set<Class<?>> types = new HashSet<>();
        StateModules.SCHEMA
                .commands()
                .forEach(command -> collect(command.codec().zero().getClass(), types));
        Stream.of(EntryKind.values())
                .forEach(kind -> collect(kind.codec().zero().getClass(), types));
        types.remove(ConfigEntry.class);
        types.removeIf(type -> type.isRecord()
                || type.isSealed()
                || type.isPrimitive()
                || type.isEnum()
                || Number.class.isAssignableFrom(type));

        assertThat(types)
                .isSubsetOf(
                        String.class,
                        Bytes.class,
                        List.class,
                        Map.class,
                        Object.class,
                        Boolean.class,
                        Duration.class,
                        Instant.class);
    }

    private static void collect(Type type, Set<Class<?>> found) {
        if (type instanceof ParameterizedType generic) {
            collect(generic.getRawType(), found);
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> collect(argument, found));
        } else if (type instanceof Class<?> plain && found.add(plain)) {
            if (plain.isRecord()) {
                Stream.of(plain.getRecordComponents()).forEach(component -> collect(component.getGenericType(), found));
            } else if (plain.isSealed()) {
                Stream.of(plain.getPermittedSubclasses()).forEach(subclass -> collect(subclass, found));
            }
        }
    }
}
