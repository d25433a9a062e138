package dev.praetor.agent.config;

import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.config.key.ServerKeys;
import java.util.List;

/** Validates {@code bootstrap} and {@code bootstrap_expect} (config.md 10.1 and 10.3). */
final class BootstrapRules {

    private BootstrapRules() {}

    static void check(Settings settings, NodeConfig node, List<String> warnings) throws ConfigException {
        int expect = node.bootstrapExpect();
        if (expect < 0) {
            throw new ConfigException(
                    "bootstrap_expect cannot be " + expect + ". Must be greater than or equal to zero");
        }
        if (expect > 0 && node.devMode()) {
            throw new ConfigException("'bootstrap_expect > 0' not allowed in dev mode");
        }
        if (node.bootstrap() && !node.server()) {
            throw new ConfigException("'bootstrap = true' requires 'server = true'");
        }
        if (expect > 0 && !node.server()) {
            throw new ConfigException("'bootstrap_expect > 0' requires 'server = true'");
        }
        if (expect > 0 && node.bootstrap()) {
            throw new ConfigException("'bootstrap_expect > 0' and 'bootstrap = true' are mutually exclusive");
        }
        if (node.bootstrap() && settings.get(ServerKeys.READ_REPLICA)) {
            warnings.add("'read_replica = true' has no effect with 'bootstrap = true' or 'bootstrap_expect = 1':"
                    + " the server that bootstraps the cluster has to vote");
        }
        // After init, the agent sets bootstrap itself for its first start.
        if (node.bootstrap() && !settings.has(EnrollmentKeys.DIRECTORY)) {
            warnings.add("bootstrap = true: do not enable unless necessary");
        }
        if (expect == 2) {
            warnings.add("bootstrap_expect = 2: quorum is lost if either server fails. Run 3 or 5 servers.");
        } else if (expect > 2 && expect % 2 == 0) {
            warnings.add("bootstrap_expect is even number: " + expect + " servers survive no more failures than "
                    + (expect - 1) + ". Run an odd number of servers.");
        }
        if (expect > 0) {
            warnings.add("bootstrap_expect > 0: expecting " + expect + " servers");
        }
    }
}
