package dev.praetor.interop.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.interop.agent.AgentEnvironment;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.fault.nemesis.Nemeses;
import dev.praetor.interop.fault.nemesis.Outage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Command-line settings of the fault suite: {@code -Dpraetor.soak} and {@code -Dpraetor.fault.kinds=REGEX}. */
final class Settings {

    private Settings() {}

    /** Skips the test and prints the reason, unless the reason is empty. */
    static void require(String skipReason) {
        Prerequisites.assume(skipReason.isEmpty(), skipReason);
    }

    /**
     * Returns the faults of a run. By default, these are {@code usual}, in their order. The soak script gets {@code all},
     * and {@code -Dpraetor.fault.kinds} gets those of {@code all} that match, both in an order that the seed decides.
     */
    static List<String> faults(List<String> usual, List<String> all) {
        String kinds = System.getProperty("praetor.fault.kinds", AgentEnvironment.SOAK ? ".*" : "");
        if (kinds.isEmpty()) {
            return usual;
        }
        assertThat(Stream.concat(Nemeses.names().stream(), Outage.names().stream()))
                .as("faults that match %s", kinds)
                .anyMatch(name -> name.matches(kinds));
        List<String> selected = new ArrayList<>(all);
        selected.removeIf(name -> !name.matches(kinds));
        require(selected.isEmpty() ? "no fault of this run matches " + kinds : "");
        Collections.shuffle(selected, new Random(Seed.VALUE));
        return selected;
    }
}
