package dev.praetor.agent.http.handler.praetor;

import static dev.praetor.agent.http.Endpoint.DATACENTER;

import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.CommonParameters;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.ConnectionExplanation;
import dev.praetor.model.connect.ConnectionExplanationCodec;
import dev.praetor.model.connect.ProxyStatus;
import dev.praetor.model.intention.Intentions;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.auth.Permissions;
import java.util.List;
import java.util.function.Function;

/** {@code GET /v1/praetor/connect/explain?source=&destination=}: checks each link between two services. */
public final class ExplainConnection {

    private final Api api;
    private final Function<Permissions, List<ProxyStatus>> proxies;
    private final Explainer explainer;

    /** Explains a connection from the state of a datacenter and of the given proxies. */
    @FunctionalInterface
    public interface Explainer {
        Reply<ConnectionExplanation> explain(
                Caller caller,
                String datacenter,
                QueryOptions options,
                String source,
                String destination,
                List<ProxyStatus> proxies);
    }

    /** @param proxies lists this agent's proxies that a caller may see */
    public ExplainConnection(Api api, Function<Permissions, List<ProxyStatus>> proxies, Explainer explainer) {
        this.api = api;
        this.proxies = proxies;
        this.explainer = explainer;
    }

    public void register(Routes routes, AclGuard guard) {
        routes.get("/v1/praetor/connect/explain", "Check each link between two mesh services")
                .requiredQuery("source=SERVICE destination=SERVICE")
                .query(DATACENTER, "stale consistent")
                .returns(ConnectionExplanation.class)
                .handler(guard.withPermissions(request -> {
                    String source = service(request, "source");
                    String destination = service(request, "destination");
                    CommonParameters common = api.parameters();
                    common.rejectEnterprise(request);
                    String datacenter = common.datacenter(request);
                    QueryOptions options = QueryOptionsBuilder.from(common.consistency(request))
                            .token(common.token(request))
                            .build();
                    Caller caller = common.caller(request);
                    return granted -> explainer
                            .explain(
                                    caller,
                                    datacenter,
                                    options,
                                    source,
                                    destination,
                                    datacenter.equals(api.datacenter()) ? proxies.apply(granted) : List.of())
                            .map(explanation ->
                                    Response.json(JsonWriter.encode(explanation, ConnectionExplanationCodec.INSTANCE)));
                }));
    }

    private static String service(Request request, String parameter) {
        String name = request.parameters().text(parameter);
        if (name.isEmpty() || name.equals(Intentions.ALL)) {
            throw new HttpError(
                    400, "The " + parameter + " parameter must name one service, got " + GoQuote.quote(name));
        }
        return name;
    }
}
