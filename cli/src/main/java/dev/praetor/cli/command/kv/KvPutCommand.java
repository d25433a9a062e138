package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoBase64;
import dev.praetor.base.go.GoDuration;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.command.DataArgument;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.util.List;

/** {@code kv put}: writes a key, optionally with check-and-set or by acquiring or releasing a lock. */
public final class KvPutCommand implements Command {

    private final FlagSet commandFlags = new FlagSet();
    private final Setting<Boolean> cas =
            commandFlags.bool("cas", "Writes the key only if its index equals -modify-index.");
    private final Setting<Long> flags =
            commandFlags.unsigned("flags", "A 64-bit number to store with the key, for the application's own use.");
    private final Setting<Boolean> base64 =
            commandFlags.bool("base64", "Decodes the data from Base64 before storing it.");
    private final Setting<Long> modifyIndex =
            commandFlags.unsigned("modify-index", "The ModifyIndex that -cas expects.");
    private final Setting<String> session = commandFlags.string("session", "", "Session ID for -acquire or -release.");
    private final Setting<Boolean> acquire =
            commandFlags.bool("acquire", "Locks the key for -session while writing it. Creates a missing key.");
    private final Setting<Boolean> release = commandFlags.bool("release", "Unlocks a key that -session holds.");
    private final Setting<String> ttl = commandFlags.string(
            "ttl",
            "",
            "Deletes the key after this duration, from 1s to 365d. A later write without -ttl makes it permanent.");
    private final KvRequests requests = new KvRequests(commandFlags);

    public KvPutCommand() {
        commandFlags.extensions("ttl");
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (rest.isEmpty()) {
            return fail(terminal, "Missing KEY argument");
        }
        if (rest.size() > 2) {
            return fail(terminal, "Too many arguments (expected 1 or 2, got " + rest.size() + ")");
        }
        String key = rest.getFirst();
        byte[] data;
        try {
            data = rest.size() == 1 ? new byte[0] : DataArgument.read(rest.get(1), terminal.in());
        } catch (IOException e) {
            return fail(terminal, String.valueOf(e.getMessage()));
        }
        if (base64.get()) {
            GoBase64.Decoded decoded = GoBase64.decode(Base64Argument.text(data));
            if (!decoded.error().isEmpty()) {
                return fail(terminal, "Cannot base 64 decode data: " + decoded.error());
            }
            data = decoded.bytes();
        }
        if (session.get().isEmpty() && (acquire.get() || release.get())) {
            return fail(terminal, "Missing -session (required with -acquire and -release)");
        }
        if (ttl.isGiven() && (acquire.get() || release.get())) {
            return fail(terminal, "Cannot use -ttl with -acquire or -release; use a session with a TTL instead");
        }
        if (modifyIndex.get() != 0 && !cas.get()) {
            return fail(
                    terminal, "Cannot specify -modify-index without -cas, because the write would be unconditional");
        }
        if (!session.get().isEmpty() && !acquire.get() && !release.get()) {
            return fail(
                    terminal,
                    "Cannot specify -session without -acquire or -release, because the write would ignore the lock");
        }
        if (cas.get() && (acquire.get() || release.get())) {
            return fail(terminal, "Cannot use -cas with -acquire or -release. A transaction can combine conditions");
        }
        ConsulClient client = requests.connect(terminal);
        if (key.startsWith("/")) {
            return fail(terminal, "Failed writing data: Invalid key. Key must not begin with a '/': " + key);
        }
        return write(client, key, data, terminal);
    }

    private int write(ConsulClient client, String key, byte[] data, Terminal terminal) {
        Target target = requests.key(key, terminal);
        if (flags.get() != 0) {
            target.with("flags", Long.toUnsignedString(flags.get()));
        }
        String success = "Data written to: ";
        String failure = "Did not write to " + key;
        if (cas.get()) {
            target.with("cas", Long.toUnsignedString(modifyIndex.get()));
            failure += modifyIndex.get() == 0 ? ": CAS performed with index=0 and key already exists." : ": CAS failed";
        } else if (acquire.get()) {
            target.with("acquire", session.get());
            success = "Lock acquired on: ";
            failure = "Did not acquire lock";
        } else if (release.get()) {
            target.with("release", session.get());
            success = "Lock released on: ";
            failure = "Did not release lock";
        }
        try {
            if (ttl.isGiven()) {
                requests.requireFeature(client, "ttl");
                target.with("ttl", GoDuration.expandDays(ttl.get()));
            }
            boolean written = client.put(target, data).isTrue();
            if (!written && (cas.get() || acquire.get() || release.get())) {
                return fail(terminal, failure);
            }
        } catch (ClientException e) {
            return fail(
                    terminal, (cas.get() ? "Did not write to " + key : "Failed writing data") + ": " + e.getMessage());
        }
        terminal.out().println("Success! " + success + key);
        return 0;
    }

    private static int fail(Terminal terminal, String message) {
        return terminal.fail("Error! " + message);
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor kv put [options] KEY [DATA]

              Writes a key. Pass DATA inline, as @FILE, or as - to read it from standard
              input. Without DATA, the value is empty.

                  $ praetor kv put config/port 8080
                  $ praetor kv put config/license @license.txt

              With -cas (check-and-set), the write succeeds only if the key's ModifyIndex
              equals -modify-index. With index 0, the key must not exist yet.\
            """);
    }
}
