package dev.praetor.agent.doctor;

import dev.praetor.base.JavaRuntime;
import dev.praetor.model.doctor.Finding;
import java.util.ArrayList;
import java.util.List;

/** Checks the agent's Java runtime, at startup and for {@code doctor}. Pure. */
public final class RuntimeCheck {

    private RuntimeCheck() {}

    public static Finding of(String node, boolean server, JavaRuntime runtime) {
        List<String> problems = new ArrayList<>();
        List<String> fixes = new ArrayList<>();
        if (!runtime.isPatched()) {
            problems.add("runs on Java " + runtime.number() + ", which has known vulnerabilities");
            fixes.add("Upgrade to Java " + JavaRuntime.MINIMUM + " or later, or to a package that includes it");
        }
        if (server && runtime.sizedForClient()) {
            problems.add("is a server with a client agent's JVM options, so GC pauses may cause elections");
            fixes.add("Start the agent with the -server flag");
        }
        return problems.isEmpty()
                ? Finding.ok("runtime", node + " runs on Java " + runtime.number())
                : Finding.warn("runtime", node + " " + String.join(", and ", problems), String.join(". ", fixes));
    }
}
