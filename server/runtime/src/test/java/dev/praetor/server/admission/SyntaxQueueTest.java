package dev.praetor.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Outcome;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.model.kv.DirEntryBuilder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class SyntaxQueueTest {

    private static final String LARGE = "\"" + "x".repeat(300_000) + "\"";

    private final Queue<Runnable> parser = new ArrayDeque<>();
    private final SyntaxQueue queue = new SyntaxQueue(parser::add, 4);
    private final List<String> results = new ArrayList<>();

    private void submit(String prefix, String... values) {
        List<DirEntry> entries = Arrays.stream(values)
                .map(value -> new DirEntryBuilder()
                        .key(Bytes.of(prefix + "a.json"))
                        .value(Bytes.of(value))
                        .build())
                .toList();
        queue.check(KeyRules.NONE, Bytes.of(prefix), entries, 1).whenDone(outcome -> {
            Object result = ((Outcome.Success<?>) outcome).value();
            results.add(prefix + result.getClass().getSimpleName());
        });
    }

    private void drain() {
        while (!parser.isEmpty()) {
            parser.remove().run();
        }
    }

    @Test
    void aLargeWriteYieldsToOtherPrefixesAndIsCheckedToItsEnd() {
        submit("a/", LARGE, LARGE, "{");
        submit("b/", "1", "2", "3", "4");
        drain();

        assertThat(results).containsExactly("b/Valid", "a/Invalid");
    }

    @Test
    void aBacklogRejectsOnlyItsOwnWrites() {
        for (int write = 0; write < 5; write++) {
            submit("a/", "1");
        }
        submit("b/", "1");
        submit("b/", "1");
        assertThat(results).containsExactly("a/Busy");

        drain();
        submit("a/", "1");
        drain();

        assertThat(results)
                .containsExactly("a/Busy", "a/Valid", "b/Valid", "a/Valid", "b/Valid", "a/Valid", "a/Valid", "a/Valid");
    }
}
