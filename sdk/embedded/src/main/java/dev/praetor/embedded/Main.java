package dev.praetor.embedded;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * The subprocess for tests that run on an older JDK. Reads {@link Requests} from standard input, one per line as
 * space-separated URL-encoded words, and responds with a line {@code ok TEXT} or {@code failed TEXT}. Exits when the
 * input closes, so it never outlives the test process.
 */
public final class Main {

    private Main() {}

    public static void main(String[] arguments) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Requests requests = new Requests();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            List<String> words = Arrays.stream(line.split(" ", -1))
                    .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                    .toList();
            out.println(respond(requests, words));
        }
        System.exit(0);
    }

    private static String respond(Requests requests, List<String> words) {
        try {
            return "ok " + URLEncoder.encode(requests.apply(words), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException | IllegalStateException failure) {
            return "failed " + URLEncoder.encode(String.valueOf(failure.getMessage()), StandardCharsets.UTF_8);
        }
    }
}
