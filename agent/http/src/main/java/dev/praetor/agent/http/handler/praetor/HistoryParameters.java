package dev.praetor.agent.http.handler.praetor;

import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Pages;
import dev.praetor.agent.http.Parameters;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Unsigned64;
import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.history.HistoryException;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryRequest;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.history.Point;
import dev.praetor.model.request.MinIndex;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.Unsigned;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the parameters of the history endpoints. Every method throws {@link HttpError} 400 for invalid ones. */
public final class HistoryParameters {

    private HistoryParameters() {}

    /** Returns the request of {@code GET /v1/praetor/history}. */
    public static HistoryRequest list(Request request, CommonParameters common) {
        common.rejectEnterprise(request);
        Parameters parameters = request.parameters();
        if (parameters.has("diff") && !parameters.has("since")) {
            throw new HttpError(400, "Cannot specify ?diff without ?since");
        }
        List<String> kinds = parameters.all("kind").stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .filter(kind -> !kind.isEmpty())
                .toList();
        String trial = HistoryKind.TRIAL.text();
        List<String> otherKinds = kinds.stream()
                .filter(kind -> !kind.equals(trial) && !kind.equals(HistoryRequest.MAINTENANCE))
                .toList();
        return new HistoryRequest(
                common.datacenter(request),
                otherKinds.isEmpty() ? kinds : otherKinds,
                names(parameters),
                parameters.text("node"),
                point(parameters, "since"),
                point(parameters, "until"),
                Pages.limit(parameters, HistoryRequest.DEFAULT_LIMIT),
                parameters.text("after"),
                parameters.has("diff"),
                false,
                parameters.has("follow"),
                parameters.has("count"),
                parameters.has("collapse"),
                kinds.isEmpty() || kinds.contains(trial),
                kinds.contains(HistoryRequest.MAINTENANCE),
                options(request, common));
    }

    /** In a stale read, the cursor may be ahead of the server, which must then catch up or have the leader check it. */
    private static QueryOptions options(Request request, CommonParameters common) {
        QueryOptions options = common.options(request);
        long since = request.parameters().has("follow")
                ? Point.indexOrZero(request.parameters().text("since"))
                : 0;
        return since == 0 || !options.allowStale() || options.minAppliedIndex() != null
                ? options
                : QueryOptionsBuilder.from(options)
                        .minAppliedIndex(new MinIndex(since))
                        .build();
    }

    /** Returns a point as the client wrote it, or an empty string if the parameter is absent. */
    static String point(Parameters parameters, String name) {
        String text = parameters.first(name);
        if (text == null) {
            return "";
        }
        try {
            Point.parse(name, text);
        } catch (HistoryException malformed) {
            throw new HttpError(malformed.status(), malformed.reason());
        }
        return text;
    }

    /** Returns the index of a check-and-set condition, or 0 if there is none. */
    static @Unsigned long cas(Parameters parameters) {
        String cas = parameters.first("cas");
        return cas == null
                ? 0
                : Unsigned64.parse(
                        cas, () -> new HttpError(400, "Invalid cas " + GoQuote.quote(cas) + ": must be an index"));
    }

    /** An empty prefix must be explicit, so that a forgotten parameter does not select every key. */
    static NameFilter requiredNames(Parameters parameters) {
        NameFilter names = names(parameters);
        if (names == null || (!names.prefix() && names.name().isEmpty())) {
            throw new HttpError(400, "Must specify either a name or a prefix");
        }
        return names;
    }

    private static @Nullable NameFilter names(Parameters parameters) {
        byte[] name = parameters.firstBytes("name");
        byte[] prefix = parameters.firstBytes("prefix");
        if (name != null && prefix != null) {
            throw new HttpError(400, "Cannot specify ?name with ?prefix");
        }
        if (name != null) {
            return new NameFilter(Bytes.wrap(name), false);
        }
        return prefix == null ? null : new NameFilter(Bytes.wrap(prefix), true);
    }
}
