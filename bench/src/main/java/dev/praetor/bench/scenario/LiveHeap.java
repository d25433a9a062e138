package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import dev.praetor.bench.load.SimpleClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an agent's heap size after a full garbage collection. Needs {@code enable_debug}. */
final class LiveHeap {

    /** Go's profile is sampled, but ends with the exact total. Praetor's is exact, and starts with the total. */
    private static final List<Pattern> TOTALS =
            List.of(Pattern.compile("\n# HeapAlloc = (\\d+)"), Pattern.compile("\\Aheap profile: \\d+: (\\d+) "));

    private static final Pattern CLASS_ROW = Pattern.compile("\\d+: (\\d+) \\[.*\\] @\n#\t(\\S+)");

    private LiveHeap() {}

    /** Returns the size in bytes, or NaN if the agent does not report it. */
    static double bytes(SimpleClient client) throws IOException {
        return parse(client.call(request()).body());
    }

    static byte[] request() {
        return Requests.get("/debug/pprof/heap?gc=1&debug=1");
    }

    static double parse(String profile) {
        for (Pattern total : TOTALS) {
            Matcher found = total.matcher(profile);
            if (found.find()) {
                return Double.parseDouble(found.group(1));
            }
        }
        return Double.NaN;
    }

    /** Lists the classes whose objects grew most between two of Praetor's profiles, each with its growth in kB. */
    static List<String> largestGrowth(String before, String after, int count) {
        Map<String, Long> growth = new HashMap<>();
        CLASS_ROW
                .matcher(after)
                .results()
                .forEach(row -> growth.merge(row.group(2), Long.parseLong(row.group(1)), Long::sum));
        CLASS_ROW
                .matcher(before)
                .results()
                .forEach(row -> growth.merge(row.group(2), -Long.parseLong(row.group(1)), Long::sum));
        return growth.entrySet().stream()
                .filter(each -> each.getValue() >= 1000)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(count)
                .map(each -> each.getKey() + " +" + each.getValue() / 1000 + " kB")
                .toList();
    }
}
