package dev.praetor.cli.command.acl;

import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/**
 * Runs the steps of an ACL command: parse the flags, validate them, connect and do the work. The first failure is
 * printed and the command exits with code 1. Not thread-safe.
 */
public final class AclCommandRunner {

    /** Validates the flags and the positional arguments, which most commands ignore. */
    @FunctionalInterface
    public interface Check {
        void check(List<String> arguments) throws AclFailure;
    }

    /** The body of the command. */
    @FunctionalInterface
    public interface Work {
        void run(AclAgent agent) throws AclFailure;
    }

    private final ScopedRequests requests;

    /** For commands that accept {@code -namespace} and {@code -partition}. */
    public AclCommandRunner(FlagSet flags) {
        this(flags, 2);
    }

    AclCommandRunner(FlagSet flags, int tenants) {
        requests = new ScopedRequests(flags, tenants);
    }

    /** Runs the steps and returns the exit code. */
    public int run(List<String> arguments, Terminal terminal, Check check, Work work) {
        List<String> rest = requests.parse(arguments, terminal);
        try {
            check.check(rest);
            ConsulClient client = requests.connect(terminal);
            work.run(new AclAgent(client, requests, terminal));
            return 0;
        } catch (AclFailure failure) {
            terminal.error().println(failure.getMessage());
            return failure.showsHelp() ? Command.SHOW_HELP : 1;
        }
    }

    /** Runs the steps without validation. */
    public int run(List<String> arguments, Terminal terminal, Work work) {
        return run(arguments, terminal, rest -> {}, work);
    }

    /** Builds the command's help text. */
    public String help(String description) {
        return requests.help(description);
    }
}
