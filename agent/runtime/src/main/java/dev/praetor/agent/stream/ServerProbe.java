package dev.praetor.agent.stream;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.ServiceSpecificRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HealthMethods;
import dev.praetor.protocol.settings.QueryTimes;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.route.CallTimes;
import dev.praetor.server.route.FailFastRouter;
import dev.praetor.server.route.ServerClient;
import java.time.Duration;

/** Sends the cheapest stale read to one particular server, without retrying on others. Thread-safe. */
@FunctionalInterface
interface ServerProbe {

    Duration TIMEOUT = Duration.ofSeconds(5);

    /** Returns the metadata of the server's response. Fails within a few {@link #TIMEOUT}s if there is none. */
    Reply<QueryMeta> send(ServerAddress server);

    static ServerProbe over(CallClient connections, String datacenter) {
        // The instances do not matter, so the read needs neither a token nor an existing service.
        ServiceSpecificRequest request = new ViewKey("praetor-probe", false, "").query(datacenter);
        CallTimes times = new CallTimes(() -> TIMEOUT, TIMEOUT, QueryTimes.DEFAULT);
        return server -> new FailFastRouter(new ServerClient(connections, () -> server), times)
                .call(HealthMethods.SERVICE_NODES, request, Caller.SELF)
                .map(response -> response.value().meta());
    }

    /** Returns whether a stale read may have failed because no server could serve it. Other errors are responses. */
    static boolean isUnanswered(Throwable cause) {
        ErrorCode code = ErrorCode.of(cause);
        return code == ErrorCode.OTHER || code == ErrorCode.NO_LEADER;
    }
}
