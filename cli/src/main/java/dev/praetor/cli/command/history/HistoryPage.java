package dev.praetor.cli.command.history;

import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.client.AclFiltering.Listing;
import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.PraetorFeatures;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.terminal.Terminal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * One page of history records, newest first.
 *
 * @param index the server's index when it read the page
 * @param next the cursor of the next page, or empty
 * @param excluded the selected prefixes whose changes a diff lacks
 */
record HistoryPage(List<Change> changes, String index, String next, List<String> excluded) {

    static final String PATH = "/v1/praetor/history";
    static final int MAX_RECORDS = 1_000;

    /** Reads the first page of a listing, and warns if ACLs may hide records. */
    static HistoryPage first(ConsulClient client, Target target, Terminal terminal) throws ClientException {
        AgentResponse response = client.get(target);
        HistoryPage page = of(response);
        AclFiltering.of(client, response).report(Listing.CHANGES, terminal);
        terminal.error().flush();
        return page;
    }

    static HistoryPage of(AgentResponse response) throws ClientException {
        String index = requireSuccess(response).headers().get("x-consul-index");
        if (index == null) {
            throw new ClientException("the response has no index. Check that the address belongs to an agent");
        }
        return new HistoryPage(
                response.objects().stream().map(Change::new).toList(),
                index,
                response.headers().getOrDefault("x-praetor-next", ""),
                Stream.of(response.headers()
                                .getOrDefault("x-praetor-excluded", "")
                                .split(",", -1))
                        .filter(prefix -> !prefix.isEmpty())
                        .map(prefix -> URLDecoder.decode(prefix, StandardCharsets.UTF_8))
                        .toList());
    }

    /** Checks the response of a history endpoint. Only an agent without these endpoints responds with 404. */
    static AgentResponse requireSuccess(AgentResponse response) throws ClientException {
        if (response.status() == 404) {
            throw PraetorFeatures.unsupported("history");
        }
        return response.requireSuccess();
    }
}
