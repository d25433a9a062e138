package dev.praetor.bench.scenario;

import dev.praetor.bench.load.Requests;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an agent's heap size after a full garbage collection. Needs {@code enable_debug}. */
final class LiveHeap {

    /** Go's profile is sampled, but ends with the exact total. Praetor's is exact, and starts with the total. */
    private static final List<Pattern> TOTALS =
            List.of(Pattern.compile("\n# HeapAlloc = (\\d+)"), Pattern.compile("\\Aheap profile: \\d+: (\\d+) "));

    private LiveHeap() {}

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
}
