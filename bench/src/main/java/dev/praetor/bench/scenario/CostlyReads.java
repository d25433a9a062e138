package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import dev.praetor.bench.subject.Target;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Single read requests with long arguments. */
final class CostlyReads {

    private static final int MIN_TRIALS = 5;

    /** Kept small so that compiling the expression dominates matching it. */
    private static final int INSTANCES = 10;

    private static final int WORD_LETTERS = 9;

    private CostlyReads() {}

    /** Lists the keys under a path of this many characters, made of one-letter segments. */
    static Cost keyPath(Target target, int characters, Duration time) throws IOException {
        byte[] request = Requests.get("/v1/kv/" + "a/".repeat(characters / 2) + "?recurse");
        return new Trials(MIN_TRIALS, time).measure(target, number -> request);
    }

    /** Lists a few instances with a filter whose regular expression is a word list of this many characters. */
    static Cost filter(Target target, int characters, Duration time) throws IOException {
        try (SimpleClient client = new SimpleClient(target.address())) {
            CatalogData.register(client, "bench-filtered", INSTANCES);
        }
        String filter = "ServiceID matches \"" + words(characters) + "\"";
        byte[] request = Requests.get(
                "/v1/catalog/service/bench-filtered?filter=" + URLEncoder.encode(filter, StandardCharsets.UTF_8));
        return new Trials(MIN_TRIALS, time).measure(target, number -> request);
    }

    /** Returns nine-letter words separated by {@code |}. */
    static String words(int characters) {
        SplittableRandom random = new SplittableRandom(1);
        return IntStream.range(0, characters / (WORD_LETTERS + 1))
                .mapToObj(word -> random.ints(WORD_LETTERS, 'a', 'z' + 1)
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining()))
                .collect(Collectors.joining("|"));
    }
}
