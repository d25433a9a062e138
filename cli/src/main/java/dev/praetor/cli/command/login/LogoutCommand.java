package dev.praetor.cli.command.login;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code logout}: deletes the token that the command authenticates with. */
public final class LogoutCommand implements Command {

    private final ScopedRequests requests = new ScopedRequests(new FlagSet(), 0);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (rest == null) {
            return 1;
        }
        if (!rest.isEmpty()) {
            terminal.error().println("Should have no non-flag arguments.");
            return 1;
        }
        ConsulClient client = requests.connect(terminal);
        if (client == null) {
            return 1;
        }
        try {
            client.send("POST", requests.target("/v1/acl/logout", terminal), new byte[0])
                    .requireSuccess();
            return 0;
        } catch (ClientException e) {
            terminal.error().println("Error destroying token: " + e.getMessage());
            return 1;
        }
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor logout [options]

              Deletes the token that the command authenticates with. This works only for
              tokens created by "praetor login".

                  $ praetor logout -token-file=token\
            """);
    }
}
