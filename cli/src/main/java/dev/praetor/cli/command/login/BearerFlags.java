package dev.praetor.cli.command.login;

import dev.praetor.cli.command.DataArgument;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;

/** The flags that select the login credential: a bearer token file or AWS credentials. */
final class BearerFlags {

    private final Setting<String> file;
    private final AwsFlags aws;

    BearerFlags(FlagSet flags) {
        flags.string(
                "type", "", "Type of the auth method to login to. This field is optional and defaults to no type.");
        file = flags.string(
                "bearer-token-file",
                "",
                "Path to a file containing a secret bearer token to use with this auth method.");
        aws = new AwsFlags(flags);
    }

    /** Returns the bearer token to present to the auth method. */
    String read(Terminal terminal) throws LoginException {
        aws.check(!file.get().isEmpty());
        if (aws.autoBearerToken()) {
            return aws.token(terminal);
        }
        if (file.get().isEmpty()) {
            throw new LoginException("Missing required '-bearer-token-file' flag");
        }
        String token;
        try {
            token = DataArgument.textOfFile(file.get()).strip();
        } catch (IOException e) {
            throw new LoginException(String.valueOf(e.getMessage()));
        }
        if (token.isEmpty()) {
            throw new LoginException("No bearer token found in " + file.get());
        }
        return token;
    }
}
