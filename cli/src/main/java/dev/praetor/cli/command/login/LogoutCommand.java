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

    private final ScopedRequests requests = ScopedRequests.forDatacenter(new FlagSet());

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (!rest.isEmpty()) {
            return terminal.fail("Should have no non-flag arguments.");
        }
        ConsulClient client = requests.connect(terminal);
        try {
            client.send("POST", requests.target("/v1/acl/logout", terminal), new byte[0])
                    .requireSuccess();
            return 0;
        } catch (ClientException e) {
            return terminal.fail("Error destroying token: " + e.getMessage());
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
