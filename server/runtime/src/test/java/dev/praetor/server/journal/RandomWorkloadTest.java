package dev.praetor.server.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.config.entry.ServiceConfigEntry;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryOp;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.GetNodeServices;
import dev.praetor.state.catalog.ListCheckServiceNodes;
import dev.praetor.state.catalog.ListChecksInState;
import dev.praetor.state.catalog.ListInstances;
import dev.praetor.state.catalog.ListNodeChecks;
import dev.praetor.state.catalog.ListNodes;
import dev.praetor.state.catalog.ListServiceChecks;
import dev.praetor.state.catalog.ListServiceInstances;
import dev.praetor.state.catalog.ListServices;
import dev.praetor.state.config.GetConfigEntry;
import dev.praetor.state.config.ListConfigEntries;
import dev.praetor.state.interest.Query;
import dev.praetor.state.kv.GetKey;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.kv.ListEntries;
import dev.praetor.state.kv.ListKeyNames;
import dev.praetor.state.modules.MessageType;
import dev.praetor.state.table.Scope;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares both stores with the states that a random workload went through. */
@Tag("slow")
class RandomWorkloadTest {

    private static final long SEED = Seed.VALUE;
    private static final int WRITES = 400;

    @TempDir
    private Path directory;

    private final Random random = new Random(SEED);
    private final List<StateSnapshot> states = new ArrayList<>();
    private final List<Long> times = new ArrayList<>();

    private JournalFixture run(boolean onDisk) {
        JournalFixture fixture = new JournalFixture(JournalFixture.SMALL_SEGMENTS, onDisk ? directory : null);
        for (int write = 0; write <= WRITES; write++) {
            states.add(fixture.state());
            times.add(fixture.clock.wallMillis());
            new RandomWrites(random).applyOne(fixture);
        }
        assertThat(fixture.view().manifest().section(Section.KEYS).segments).hasSizeGreaterThan(2);
        return fixture;
    }

    private static List<Query<?>> queries() {
        List<Query<?>> queries = new ArrayList<>();
        for (String key : RandomWrites.KEYS) {
            queries.add(new GetKey(Bytes.of(key)));
        }
        for (String prefix : List.of("", "a", "a/", "b/")) {
            queries.add(new ListEntries(Bytes.of(prefix), Bytes.of(prefix)));
            queries.add(new ListKeyNames(Bytes.of(prefix), Bytes.of("/"), Bytes.of(prefix)));
        }
        for (String service : RandomWrites.SERVICES) {
            queries.add(new ListCheckServiceNodes(service, false));
            queries.add(new ListServiceInstances(Scope.LOCAL, service, false));
            queries.add(new ListServiceChecks(service, Map.of()));
            queries.add(new ListServiceChecks(service, Map.of("rack", "r1")));
            queries.add(new GetConfigEntry(ServiceConfigEntry.KIND, service));
        }
        for (String node : RandomWrites.NODES) {
            queries.add(new GetNodeServices(node));
            queries.add(new ListNodeChecks(Scope.LOCAL, node));
        }
        queries.addAll(List.of(
                new GetNodeServices("11111111"),
                new ListNodes(Scope.LOCAL),
                new ListServices(),
                new ListServices(Map.of("rack", "r1")),
                new ListInstances(Scope.LOCAL, Map.of()),
                new ListChecksInState("any", Map.of()),
                new ListChecksInState("critical", Map.of("rack", "r0")),
                new ListConfigEntries(ServiceConfigEntry.KIND),
                new ListConfigEntries("")));
        return queries;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPastReadEqualsTheResultAtThatIndexOrTime(boolean onDisk) {
        try (JournalFixture fixture = run(onDisk)) {
            for (int index = random.nextInt(5); index <= WRITES; index += 1 + random.nextInt(9)) {
                Object point = index % 2 == 0 ? index : Instant.ofEpochMilli(times.get(index) + random.nextInt(1000));
                for (Query<?> query : queries()) {
                    assertThat((Object) fixture.at(point, query))
                            .as("%s at %s (index %d), seed %d", query, point, index, SEED)
                            .isEqualTo(query.run(states.get(index)).value());
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pagesOfASelectionAddUpToItsRecords(boolean onDisk) {
        try (JournalFixture fixture = run(onDisk)) {
            List<HistoryRecord> all = fixture.records();
            assertThat(all.stream().map(Position::of).toList()).isSorted().doesNotHaveDuplicates();
            Map<Selection, Predicate<HistoryRecord>> oracles = Map.of(
                    Selection.ALL,
                    _ -> true,
                    Selection.of(new NameFilter(Bytes.of("a/\0"), false), HistoryKind.KEY),
                    record -> record.name().utf8().equals("a/\0"),
                    Selection.of(new NameFilter(Bytes.of("b/"), true), HistoryKind.values()),
                    record -> record.name().utf8().startsWith("b/"),
                    Selection.of(new NameFilter(Bytes.of("WEB"), false), HistoryKind.values()),
                    record -> record.name().utf8().equalsIgnoreCase("web"),
                    Selection.of(NameFilter.ALL, HistoryKind.CHECK, HistoryKind.CONFIG),
                    record -> record.kind() == HistoryKind.CHECK || record.kind() == HistoryKind.CONFIG,
                    new Selection(Selection.ALL.kinds(), NameFilter.ALL, Set.of("n2")),
                    record -> record.node().equals("N2"));
            oracles.forEach((selection, oracle) -> {
                List<HistoryRecord> expected = all.stream()
                        .filter(oracle)
                        .filter(record -> record.index() > 20 && record.index() <= 380)
                        .toList();
                assertThat(expected).isNotEmpty();
                for (boolean newestFirst : List.of(false, true)) {
                    Range range = Range.of(20, 380, newestFirst);
                    assertThat(pages(after -> fixture.view()
                                    .page(selection, after == null ? range : range.resumeAfter(after), _ -> true, 3)))
                            .as("%s, seed %d", selection, SEED)
                            .isEqualTo(newestFirst ? expected.reversed() : expected);
                }
            });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDiffListsTheKeysWhoseContentDiffers(boolean onDisk) {
        try (JournalFixture fixture = run(onDisk)) {
            for (int round = 0; round < 30; round++) {
                int since = random.nextInt(WRITES);
                int until = since + random.nextInt(WRITES - since);
                List<String> expected = new ArrayList<>();
                for (String key : RandomWrites.KEYS) {
                    String before = content(KeyReads.get(states.get(since), Bytes.of(key)));
                    String after = content(KeyReads.get(states.get(until), Bytes.of(key)));
                    if (!before.equals(after)) {
                        expected.add(key + before + after + HistoryOp.of(!before.isEmpty(), !after.isEmpty()));
                    }
                }
                Diff diff = new Diff(
                        fixture.view(), Selection.of(NameFilter.ALL, HistoryKind.KEY), since, until, _ -> true);
                assertThat(pages(after -> diff.page(after, 2)))
                        .as("from %d to %d, seed %d", since, until, SEED)
                        .map(record -> record.name()
                                + content(record, record.before())
                                + content(record, record.after())
                                + record.op())
                        .containsExactlyInAnyOrderElementsOf(expected);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"n1, n2", "n2, n1"})
    void aPastReadFindsANodeWhoseIdHasMoved(String from, String to) {
        String id = "11111111-2222-3333-4444-555555555555";
        try (JournalFixture fixture = new JournalFixture(JournalFixture.SMALL_SEGMENTS, null)) {
            fixture.apply(
                    MessageType.REGISTER,
                    new RegisterRequestBuilder().node(from).id(id).build());
            fixture.apply(
                    MessageType.REGISTER, new RegisterRequestBuilder().node(to).build());
            long before = fixture.state().index();
            fixture.apply(
                    MessageType.REGISTER,
                    new RegisterRequestBuilder().node(to).id(id).build());

            assertThat(fixture.at(before, new GetNodeServices(id)).node().node())
                    .isEqualTo(from);
        }
    }

    private static String content(HistoryRecord record, @Nullable Bytes encoded) {
        return content(encoded == null ? null : HistoryObjects.key(record.name(), encoded));
    }

    private static String content(@Nullable DirEntry entry) {
        return entry == null ? "" : "[" + entry.value() + " " + entry.flags() + "]";
    }

    private static List<HistoryRecord> pages(Function<@Nullable Position, JournalView.Page> reader) {
        List<HistoryRecord> records = new ArrayList<>();
        Position after = null;
        do {
            JournalView.Page page = reader.apply(after == null ? null : Position.parse(after.cursor()));
            records.addAll(page.records());
            after = page.next();
        } while (after != null);
        return records;
    }
}
