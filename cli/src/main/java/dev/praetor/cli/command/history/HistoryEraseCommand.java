package dev.praetor.cli.command.history;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;

/** {@code history erase}: removes the past values of keys from every server's journal. */
public final class HistoryEraseCommand extends JournalCommand {

    private final Setting<Boolean> all = flags.bool("all", "Selects every key.");
    private final Setting<Boolean> yes = flags.bool("yes", "Confirms that the values should be erased permanently.");

    public HistoryEraseCommand() {
        super("erasing history", "Selects one key.");
    }

    @Override
    void run(ConsulClient client, Terminal terminal) throws ClientException {
        names.requireSelection(all.get());
        String keys =
                all.get() ? "all keys" : (names.isName() ? "key " : "the keys under ") + Change.quote(names.value());
        if (!yes.get()) {
            throw new ClientException("erasing the past values of " + keys + " cannot be undone. Add -yes to confirm");
        }
        Target target = names.applyTo(requests.inDatacenter(HistoryPage.PATH)).with("kind", "key");
        if (!HistoryPage.requireSuccess(client.delete(target)).text().strip().equals("true")) {
            throw new ClientException("the response is not a confirmation. Check that the address belongs to an agent");
        }
        terminal.out().println("Erased the past values of " + keys + ".");
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor history erase [options]

              Erases the past values of keys on all servers, for example after a secret was
              written by mistake. Current values are not affected, so overwrite or delete
              the key first. The records stay, without values. Requires operator:write.

                  $ praetor history erase -name=app/password -yes

              The values remain in existing snapshots, in the Raft log until compaction, and
              in any consensus/damaged-* directory of a server, so rotate the secret too.\
            """);
    }
}
