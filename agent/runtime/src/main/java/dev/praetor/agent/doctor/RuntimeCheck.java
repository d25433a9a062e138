package dev.praetor.agent.doctor;

import dev.praetor.base.JavaRuntime;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import java.util.ArrayList;
import java.util.List;

/** Checks the agent's Java runtime, at startup and for {@code doctor}. Pure. */
public final class RuntimeCheck {

    private RuntimeCheck() {}

    public static List<Observation> of(String node, boolean server, JavaRuntime runtime) {
        List<Observation> problems = new ArrayList<>();
        String java = node + " runs on Java " + runtime.number();
        if (!runtime.isPatched()) {
            problems.add(Problem.JAVA_VULNERABLE.observed(java + ", which has known vulnerabilities"));
        }
        if (server && runtime.sizedForClient()) {
            problems.add(Problem.CLIENT_JVM_OPTIONS.observed(
                    node + " is a server with a client agent's JVM options, which slow it down"));
        }
        return problems.isEmpty() ? List.of(Observation.ok("runtime", java)) : problems;
    }
}
