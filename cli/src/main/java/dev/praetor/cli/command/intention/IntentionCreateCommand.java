package dev.praetor.cli.command.intention;

import dev.praetor.cli.Command;
import dev.praetor.cli.Terminal;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.HttpAnswer;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.wire.JsonWriter;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** {@code intention create}: says whether a service may connect to another. */
public final class IntentionCreateCommand implements Command {

    /** In the error for a destination whose intentions were written by name or as a config entry. */
    private static final String NO_IDS = "cannot use legacy intention API";

    private final FlagSet own = new FlagSet();
    private final Setting<Boolean> allow = own.bool("allow", "Allow the connection; so it is without -deny too.");
    private final Setting<Boolean> deny = own.bool("deny", "Deny the connection.");
    private final Setting<Boolean> file = own.bool("file", "The arguments are files with an intention each, in JSON.");
    private final Setting<Boolean> replace = own.bool("replace", "Replace the intention between the same services.");
    private final Setting<Map<String, String>> meta =
            own.assignments("meta", "A `key=value` pair to keep with the intention. May be given several times.");
    private final ScopedRequests requests = new ScopedRequests(own, 2);

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        List<String> rest = requests.parse(arguments, terminal);
        if (rest == null) {
            return 1;
        }
        if (allow.get() && deny.get()) {
            terminal.error().println("Only one of -allow or -deny may be specified.");
            return 1;
        }
        List<Intention> intentions;
        try {
            intentions = file.get()
                    ? GivenIntentions.inFiles(rest, terminal.in())
                    : List.of(GivenIntentions.between(rest, deny.get() ? Intention.DENY : Intention.ALLOW, meta.get()));
        } catch (IOException wrong) {
            terminal.error().println("Error: " + wrong.getMessage());
            return 1;
        }
        ConsulClient client = requests.connect(terminal);
        if (client == null) {
            return 1;
        }
        for (Intention intention : intentions) {
            if (!(replace.get() ? replace(client, intention, terminal) : create(client, intention, terminal))) {
                return 1;
            }
        }
        return 0;
    }

    private boolean create(ConsulClient client, Intention intention, Terminal terminal) {
        try {
            HttpAnswer answer = client.send("POST", requests.target(NamedIntention.ALL, terminal), body(intention));
            if (answer.status() != 200 && answer.text().contains(NO_IDS)) {
                createByName(client, intention, terminal);
            } else {
                answer.requireSuccess();
            }
        } catch (ClientException refused) {
            terminal.error()
                    .println("Error creating intention \"" + IntentionText.of(intention) + "\": "
                            + refused.getMessage());
            return false;
        }
        terminal.out().println("Created: " + IntentionText.of(intention));
        return true;
    }

    /** Adds a source to a destination whose intentions have no IDs. That endpoint would replace an existing intention, so this checks first. */
    private void createByName(ConsulClient client, Intention intention, Terminal terminal) throws ClientException {
        NamedIntention named = named(intention);
        HttpAnswer present = client.get(named.target(requests, terminal));
        if (present.status() != 404) {
            present.requireSuccess();
            throw new ClientException("an intention with " + named + " already exists; use -replace to replace it");
        }
        client.put(named.target(requests, terminal), body(intention)).requireSuccess();
    }

    private static NamedIntention named(Intention intention) {
        return new NamedIntention(List.of(IntentionText.source(intention), IntentionText.destination(intention)));
    }

    private boolean replace(ConsulClient client, Intention intention, Terminal terminal) {
        NamedIntention named = named(intention);
        Intention present;
        try {
            HttpAnswer answer = client.get(named.target(requests, terminal));
            if (answer.status() == 404) {
                return create(client, intention, terminal);
            }
            present = IntentionText.one(answer);
        } catch (ClientException refused) {
            terminal.error()
                    .println("Error looking up intention for replacement with " + named + ": " + refused.getMessage());
            return false;
        }
        // Only those that were created one by one have an ID.
        NamedIntention place = present.id().isEmpty() ? named : new NamedIntention(List.of(present.id()));
        try {
            client.put(place.target(requests, terminal), body(intention)).requireSuccess();
            return true;
        } catch (ClientException refused) {
            terminal.error().println("Error replacing intention with " + named + ": " + refused.getMessage());
            return false;
        }
    }

    private static byte[] body(Intention intention) {
        return JsonWriter.encode(intention, IntentionCodec.INSTANCE);
    }

    @Override
    public String help() {
        return requests.help("""
            Usage: praetor intention create [options] SRC DST

              Says whether the service SRC may connect to the service DST; * stands for all
              services. It fails when there is an intention between the two, unless
              -replace is given. Nothing of the old one remains then.

                  $ praetor intention create web db
                  $ praetor intention create -deny '*' db
                  $ praetor intention create -file web.json api.json\
            """);
    }
}
