package dev.praetor.cli.command.history;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.terminal.Terminal;

/** {@code history erase}: removes past values from every server's journal. */
public final class HistoryEraseCommand extends JournalCommand {

    private final Setting<Boolean> all = flags.bool("all", "Selects every object of the kind.");
    private final Setting<String> kind =
            flags.string("kind", "key", "The kind of object: key, config, node, service or check.");
    private final Setting<Boolean> yes = flags.bool("yes", "Confirms that the values should be erased permanently.");

    public HistoryEraseCommand() {
        super("erasing history", "Selects one object: a key, node or service, or a config entry as KIND/NAME.");
    }

    @Override
    void run(ConsulClient client, Terminal terminal) throws ClientException {
        names.requireSelection(all.get());
        String noun = kind.get().equals("config") ? "config entry" : kind.get();
        String plural = kind.get().equals("config") ? "config entries" : noun + "s";
        String objects = all.get()
                ? "all " + plural
                : (names.isName() ? noun + " " : "the " + plural + " under ") + Change.quote(names.value());
        if (!yes.get()) {
            throw new ClientException(
                    "erasing the past values of " + objects + " cannot be undone. Add -yes to confirm");
        }
        Target target = names.applyTo(requests.inDatacenter(HistoryPage.PATH)).with("kind", kind.get());
        if (!HistoryPage.requireSuccess(client.delete(target)).text().strip().equals("true")) {
            throw new ClientException("the response is not a confirmation. Check that the address belongs to an agent");
        }
        terminal.out().println("Erased the past values of " + objects + ".");
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor history erase [options]

              Erases past values on all servers, for example after a secret was written by
              mistake. Current values are not affected, so overwrite or delete the object
              first. The records stay, without values. Requires operator:write.

                  $ praetor history erase -name=app/password -yes
                  $ praetor history erase -kind=config -name=inline-certificate/web -yes

              Nodes, services and checks keep their names, addresses and statuses. Select
              checks by the name of their service, and node checks with -all.

              The values remain in existing snapshots, in the Raft log until compaction, and
              in any consensus/damaged-* directory of a server, so rotate the secret too.\
            """);
    }
}
