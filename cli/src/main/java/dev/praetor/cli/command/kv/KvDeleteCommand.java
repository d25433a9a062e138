package dev.praetor.cli.command.kv;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.Command;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;

/** {@code kv delete}: deletes a key, or all keys under a prefix. */
public final class KvDeleteCommand implements Command {

    private final FlagSet flags = new FlagSet();
    private final Setting<Boolean> cas = flags.bool("cas", "Deletes the key only if its index equals -modify-index.");
    private final Setting<Long> modifyIndex = flags.unsigned("modify-index", "The ModifyIndex that -cas expects.");
    private final Setting<Boolean> recurse =
            flags.bool("recurse", "Deletes all keys that start with the given prefix.");
    private final KvRequests requests = new KvRequests(flags);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        String key = KvRequests.keyIn(rest, terminal);
        if (key.isEmpty() && !recurse.get()) {
            return terminal.fail("Error! Missing KEY argument");
        }
        if (cas.get() && modifyIndex.get() == 0) {
            return terminal.fail(
                    "Cannot delete a key that does not exist. Provide a -modify-index greater than than 0.");
        }
        if (modifyIndex.get() != 0 && !cas.get()) {
            return terminal.fail("Cannot specify -modify-index without -cas!");
        }
        if (cas.get() && recurse.get()) {
            return terminal.fail("Cannot specify both -cas and -recurse!");
        }
        if (rest.isEmpty()) {
            return terminal.fail("Error! Missing PREFIX argument. To delete every key, pass / as the prefix.");
        }
        return delete(requests.connect(terminal), key, terminal);
    }

    private int delete(ConsulClient client, String key, Terminal terminal) {
        Target target = requests.key(key, terminal);
        if (recurse.get()) {
            target.with("recurse", "");
        } else if (cas.get()) {
            target.with("cas", Long.toUnsignedString(modifyIndex.get()));
        }
        try {
            boolean deleted = client.delete(target).isTrue();
            if (!deleted && cas.get()) {
                return terminal.fail("Error! Did not delete key " + key + ": CAS failed");
            }
        } catch (ClientException e) {
            return terminal.fail(errorPrefix(key) + ": " + e.getMessage());
        }
        terminal.out()
                .println(recurse.get() ? "Success! Deleted keys with prefix: " + key : "Success! Deleted key: " + key);
        return 0;
    }

    /** The error message prefix, which depends on the kind of deletion, as in Consul. */
    private String errorPrefix(String key) {
        if (recurse.get()) {
            return "Error! Did not delete prefix " + key;
        }
        return (cas.get() ? "Error! Did not delete key " : "Error deleting key ") + key;
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor kv delete [options] KEY_OR_PREFIX

              Deletes a key. The command succeeds even if the key does not exist.

                  $ praetor kv delete config/port

              With -recurse, it deletes every key that starts with the prefix. For example,
              "foo" matches both "food" and "foo/bar". The prefix / matches every key.\
            """);
    }
}
