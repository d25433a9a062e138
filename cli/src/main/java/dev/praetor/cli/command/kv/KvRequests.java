package dev.praetor.cli.command.kv;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.CommandSetup;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.PraetorFeatures;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.ScopedRequests;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.terminal.Terminal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Flags and request helpers shared by the {@code kv} commands. Not thread-safe. */
final class KvRequests {

    private final ScopedRequests requests;

    KvRequests(FlagSet flags) {
        requests = ScopedRequests.forNamespace(flags);
    }

    List<String> parse(List<String> arguments, Terminal terminal) {
        return requests.parse(arguments, terminal);
    }

    /** Parses the flags, and returns the optional key or prefix without a leading slash. */
    String parseKey(List<String> arguments, Terminal terminal) {
        return keyIn(parse(arguments, terminal), terminal);
    }

    static String keyIn(List<String> rest, Terminal terminal) {
        if (rest.size() > 1) {
            throw CommandSetup.abort(terminal, "Too many arguments (expected 1, got " + rest.size() + ")");
        }
        String key = rest.isEmpty() ? "" : rest.getFirst();
        return key.startsWith("/") ? key.substring(1) : key;
    }

    ConsulClient connect(Terminal terminal) {
        return requests.connect(terminal);
    }

    String help(String description) {
        return requests.help(description);
    }

    Target key(String key, Terminal terminal) {
        return requests.read("/v1/kv/" + key, terminal);
    }

    /** Reads entries. Returns an empty list if the key does not exist. */
    static List<Map<String, @Nullable Object>> entries(AgentResponse response) throws ClientException {
        return response.status() == 404 ? List.of() : response.objects();
    }

    /** Throws unless the agent and every server of the target datacenter support a feature. */
    void requireFeature(ConsulClient client, String feature) throws ClientException {
        PraetorFeatures.require(client, requests.inDatacenter(PraetorFeatures.PATH), feature);
    }
}
