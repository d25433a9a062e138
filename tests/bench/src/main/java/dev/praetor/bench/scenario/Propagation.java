package dev.praetor.bench.scenario;

import dev.praetor.bench.report.Outcome;
import java.io.IOException;

/** Measures how soon changes and crashes reach applications. Each part starts its own agents. */
public enum Propagation {
    CHANGES("propagation/changes", ClusterChanges::measure),
    INSTANCES("propagation/instances", InstanceChanges::measure),
    CLIENTS("propagation-more/clients", ClientChanges::measure),
    DATACENTERS("propagation-more/datacenters", RemoteChanges::measure);

    private interface Part {
        void measure(PropagationRun run) throws IOException, InterruptedException;
    }

    private final String label;

    @SuppressWarnings("ImmutableEnumChecker") // Parts are static methods.
    private final Part part;

    Propagation(String label, Part part) {
        this.label = label;
        this.part = part;
    }

    public String label() {
        return label;
    }

    public Outcome measure(String executable, Production.Settings settings) throws InterruptedException {
        PropagationRun run = new PropagationRun(executable, settings);
        try (run) {
            part.measure(run);
        } catch (IOException failure) {
            System.err.println(label + " aborted: " + failure);
            return new Outcome(run.results(), false);
        }
        return new Outcome(run.results(), true);
    }
}
