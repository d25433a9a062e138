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
        file = flags.string("bearer-token-file", "", "Reads the credential for the auth method from this file.");
        aws = new AwsFlags(flags);
    }

    /** Rejects the flags for a login that needs no bearer token. */
    void requireUnset() throws LoginException {
        if (!file.get().isEmpty() || aws.autoBearerToken()) {
            throw new LoginException("Cannot use '-bearer-token-file' or '-aws-auto-bearer-token' with '-type=oidc'");
        }
        aws.check(false);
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
