package dev.praetor.cli.command;

import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.format.Help;
import dev.praetor.cli.terminal.Terminal;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;

/** {@code keygen}: generates a gossip encryption key of 32 random bytes, base64-encoded. */
public final class KeygenCommand implements Command {

    private static final int KEY_BYTES = 32;

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        CommandSetup.parse(arguments, new FlagSet().withArguments(FlagSet.Arguments.TOLERATED), terminal);
        terminal.out().println(newKey());
        return 0;
    }

    public static String newKey() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }

    @Override
    public String help() {
        return Help.of("""
            Usage: praetor keygen

              Generates a random gossip encryption key for the agent's "encrypt" setting.\
            """, new FlagSet(), new FlagSet());
    }
}
