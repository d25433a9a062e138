package dev.praetor.cli.command.acl;

import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.function.Function;

/**
 * The steps of an ACL command: parse the flags, check them, connect and do the work. The first failure is printed, and
 * the command exits with code 1.
 */
public abstract class AclCommand implements Command {

    protected final FlagSet flags = new FlagSet().withArguments(FlagSet.Arguments.REJECTED);
    protected final ScopedRequests requests;

    protected AclCommand() {
        this(ScopedRequests::forNamespace);
    }

    AclCommand(Function<FlagSet, ScopedRequests> scope) {
        requests = scope.apply(flags);
    }

    /** Validates the flags and the positional arguments, which only a few commands have. */
    protected void check(List<String> arguments, Terminal terminal) throws AclFailure {}

    protected abstract void execute(AclAgent agent) throws AclFailure;

    @Override
    public final int run(List<String> arguments, Terminal terminal) {
        try {
            check(requests.parse(arguments, terminal), terminal);
            execute(new AclAgent(requests.connect(terminal), requests, terminal));
            return 0;
        } catch (AclFailure failure) {
            terminal.error().println(failure.getMessage());
            return failure.showsHelp() ? SHOW_HELP : 1;
        }
    }
}
