package dev.praetor.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.impl.PingRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches requests from other members to JRaft's core processors only. Requests that read files or wait for a whole
 * snapshot get their own thread; the rest run on the transport's thread. Thread-safe.
 */
public final class RequestDispatcher implements RaftTransport.Handler {

    private final Map<RaftMessage, RpcProcessor<?>> processors = new EnumMap<>(RaftMessage.class);
    private final RequestScreen screen;

    /**
     * @param term supplies the latest known term; it must report a term before this member sends any vote in it
     */
    public RequestDispatcher(LongSupplier term, StartupBacklog backlog, RequestScreen screen) {
        this.screen = screen;
        AppendProcessor append = new AppendProcessor(term, backlog);
        processors.put(RaftMessage.APPEND, append);
        processors.put(RaftMessage.HEARTBEAT, append);
        processors.put(RaftMessage.GET_FILE, new GetFileRequestProcessor(null));
        processors.put(RaftMessage.INSTALL_SNAPSHOT, new InstallProcessor());
        processors.put(RaftMessage.VOTE, new VoteProcessor());
        processors.put(RaftMessage.PING, new PingRequestProcessor(null));
        processors.put(RaftMessage.TIMEOUT_NOW, new TimeoutNowRequestProcessor(null));
        processors.put(RaftMessage.READ_INDEX, new ReadIndexRequestProcessor(null));
    }

    @Override
    public void handle(String from, RaftMessage kind, byte[] request, Consumer<byte[]> response) {
        Context context = new Context(from, response);
        try {
            Message message = BoundedParser.parse(kind.requestParser(), request);
            String rejection = screen.rejection(from, message);
            if (rejection != null) {
                response.accept(ResponseEncoding.busy(rejection));
                return;
            }
            if (kind == RaftMessage.GET_FILE || kind == RaftMessage.INSTALL_SNAPSHOT) {
                Thread.ofVirtual().name("raft-" + kind).start(() -> process(processors.get(kind), context, message));
                return;
            }
            process(processors.get(kind), context, message);
        } catch (InvalidProtocolBufferException damaged) {
            context.sendResponse(ErrorResponse.newBuilder()
                    .setErrorCode(-1)
                    .setErrorMsg("malformed request " + kind + ": " + damaged.getMessage())
                    .build());
        }
    }

    private static void process(@Nullable RpcProcessor<?> processor, Context context, Message request) {
        if (processor == null) {
            throw new IllegalStateException("no processor");
        }
        @SuppressWarnings("unchecked") // each type's processor accepts the output of its parser
        RpcProcessor<Message> matching = (RpcProcessor<Message>) processor;
        matching.handleRequest(context, request);
    }

    private record Context(String from, Consumer<byte[]> responder) implements RpcContext {

        @Override
        public void sendResponse(Object response) {
            responder.accept(ResponseEncoding.encode((Message) response));
        }

        /** Used only by JRaft's own AppendEntries processor, which is not installed. */
        @Override
        public Connection getConnection() {
            throw new UnsupportedOperationException("no connection");
        }

        @Override
        public String getRemoteAddress() {
            return from;
        }
    }
}
