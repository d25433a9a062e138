package dev.praetor.agent.profile;

import java.util.LinkedHashMap;
import java.util.Map;

/** The page that lists the profiles. Pure. */
final class IndexPage {

    private static final Map<String, String> PROFILES = profiles();

    private IndexPage() {}

    private static Map<String, String> profiles() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("allocs", "heap objects by class; with seconds, allocation sites during that time");
        all.put("block", "with seconds: lock contention during that time");
        all.put("cmdline", "the command line of this process");
        all.put("goroutine", "stacks of all platform threads; debug=2 shows virtual threads too, in the JVM's format");
        all.put("heap", "live heap objects by class, after a garbage collection");
        all.put("mutex", "with seconds: lock contention during that time");
        all.put("profile", "CPU time by stack, over the given seconds (default 30)");
        all.put("symbol", "always one symbol, because JVM code has no fixed addresses");
        all.put("threadcreate", "platform threads by name");
        all.put("trace", "a Java Flight Recorder recording over the given seconds, for jfr or JDK Mission Control");
        return all;
    }

    static String html() {
        StringBuilder out = new StringBuilder("""
            <html>
            <head>
            <title>/debug/pprof/</title>
            </head>
            <body>
            <p>Profiles of this process. Add debug=1 for text output.</p>
            <table>
            """);
        PROFILES.forEach((name, description) -> out.append("<tr><td><a href='")
                .append(name)
                .append("?debug=1'>")
                .append(name)
                .append("</a></td><td>")
                .append(description)
                .append("</td></tr>\n"));
        out.append("</table>\n<a href=\"goroutine?debug=2\">all threads</a>\n</body>\n</html>\n");
        return out.toString();
    }
}
