package dev.praetor.base.memory;

/**
 * Every limit that scales with the maximum heap size. The limits reference is generated from this table, and
 * {@link HeapLedger} explains how the shares fit into one heap. Never use a share where all servers must reach the same
 * result.
 */
public enum HeapShare {
    STATE(Kind.DATA, 2, "the state store, at most; see the quota"),
    LOCAL_STATE(Kind.DATA, 8, "an agent's own services and checks"),
    EXTERNAL_CHECKS(Kind.DATA, 8, "the definitions of the external-node checks that the servers run"),

    HTTP_REQUESTS(Kind.POOL, 4, "HTTP requests in progress"),
    RPC_CONNECTIONS(Kind.POOL, 4, "connections to the server port"),
    RPC_INPUT(Kind.POOL, 4, 64, 0, "partly received RPC requests"),
    RPC_CALLS(Kind.POOL, 4, "RPC requests in progress, including blocking queries"),
    RELAYED_CALLS(Kind.POOL, 8, "relayed and held RPC requests during a migration"),
    GRPC_SERVER_PORT(Kind.POOL, 4, "gRPC connections and calls on the server port"),
    SUBSCRIBED_SERVICES(Kind.POOL, 8, "the services that a server streams to client agents"),
    GRPC_PORTS(Kind.POOL, 8, "connections and calls on the gRPC ports"),
    GOSSIP_STREAMS(Kind.POOL, 8, 8, 64, "incoming gossip streams"),
    PEER_MESSAGES(Kind.POOL, 8, 0, 64, "the unprocessed messages of one peer"),
    ENVOY_RESOURCES(Kind.POOL, 3, "the Envoy resources of all proxies"),
    XDS_NAMES(Kind.POOL, 8, "xDS subscriptions"),
    FOLLOWED_SERVICES(Kind.POOL, 4, "the views of the services that an agent watches"),
    ATTACHED_AGENTS(Kind.POOL, 8, "the agents without gossip that send their heartbeats to a server"),
    CHECK_OUTPUTS(Kind.POOL, 16, "check outputs that are not in the catalog"),
    RUNNING_PROBES(Kind.POOL, 16, "the decoded definitions of large checks while they run"),

    RPC_OUTPUT(Kind.RESPONSES, 4, 64, 0, "RPC responses that callers have not read"),
    RPC_REPLIES(Kind.RESPONSES, 2, "RPC responses that are being received or decoded"),

    AGENT_CACHE(Kind.CACHE, 8, "the agent cache"),
    LAST_DNS_RESULTS(Kind.CACHE, 16, 0, 32, "the DNS results that a client agent keeps for an outage"),
    ENCODED_RESULTS(Kind.CACHE, 8, 0, 64, "encoded results shared between readers"),
    IDLE_VIEWS(Kind.CACHE, 8, "query results without a waiting reader"),
    SENT_INSTANCES(Kind.CACHE, 16, "the results that a server has just sent to event streams on other agents"),
    AUTHORIZERS(Kind.CACHE, 8, 16, 0, "resolved tokens, parsed policies and authorizers"),
    REMOTE_ACLS(Kind.CACHE, 16, "tokens, roles or policies from other servers"),

    RAFT_PIPELINE(Kind.RESERVED, 32, 3, 16, "Raft entries in flight to one follower"),
    RAFT_LOG_CACHE(Kind.RESERVED, 32, "Raft entries that have not been applied"),
    WAITING_WRITES(Kind.RESERVED, 16, 0, 64, "writes that wait for a conflicting write"),
    SYNTAX_CHECKS(Kind.RESERVED, 64, 0, 16, "writes that wait for a syntax check"),
    HELD_REPORTS(Kind.RESERVED, 64, "check reports that flap damping holds back"),
    HISTORY_IN_MEMORY(
            Kind.RESERVED,
            32,
            0,
            16,
            "each group of history records on a dev agent by default, or after a disk failure"),
    PENDING_XDS_NAMES(Kind.RESERVED, 32, "xDS subscriptions of streams that are not authorized yet"),

    HTTP_BODY(
            Kind.OPERATION,
            10,
            0,
            1024,
            "an HTTP request body, unless the endpoint has its own limit or the setting is lower"),
    DECODED_REQUEST(Kind.OPERATION, 8, 8, 0, "a decoded request or gossip message"),
    DECODED_GRPC_MESSAGE(Kind.OPERATION, 4, 16, 0, "a decoded gRPC message"),
    GRPC_CLIENT_BUFFERS(Kind.OPERATION, 16, "partly received messages on an outgoing gRPC connection, or two messages"),
    GOSSIP_MESSAGE(Kind.OPERATION, 16, 4, 20, "a message on a gossip stream"),
    TRANSACTION_RESULTS(Kind.OPERATION, 8, 16, 128, "the results of a transaction"),
    HISTORY_READ(Kind.OPERATION, 3, "a past read, diff or rollback plan"),
    ENVOY_RESOURCE(Kind.OPERATION, 4, "building an Envoy resource"),
    DRY_RUN(Kind.OPERATION, 4, "a dry run of config entries"),
    GATEWAY_LINKS(Kind.OPERATION, 8, "a list of gateway services, or a gateway's virtual IPs"),
    IMPORTED_SERVICE(Kind.OPERATION, 4, 0, 48, "a service imported from a peer"),
    IMPORTED_PEER(Kind.OPERATION, 4, 0, 256, "all services imported from a peer, which are part of the state"),
    CONSUL_LOG(Kind.OPERATION, 16, 8, 0, "the entries of Consul's Raft log that a takeover has not replayed yet"),
    REPLICA_CHECK(Kind.OPERATION, 8, "the overwritten and deleted rows that a replica check keeps in memory"),
    SNAPSHOT_INSTALL(Kind.OPERATION, 3, "the free heap needed to serve reads while a Raft snapshot loads"),

    RAFT_BLOCK_CACHE(Kind.NATIVE, 64, 0, 4, "the Raft log's block cache"),
    RAFT_WRITE_BUFFER(Kind.NATIVE, 32, 2, 16, "each of the Raft log's write buffers"),
    JOURNAL_BLOCK_CACHE(Kind.NATIVE, 64, 0, 8, "the history's block cache"),
    JOURNAL_WRITE_BUFFER(Kind.NATIVE, 64, 2, 8, "each of the history's write buffers");

    /** How a share relates to the others. */
    public enum Kind {
        /** Stored data, which has its own admission rule. It takes room from pools and caches, and never yields. */
        DATA,
        /** Memory that callers make the agent hold. All pools together have one limit. */
        POOL,
        /** A pool of short-lived responses, which may also use the room that the state has not filled. */
        RESPONSES,
        /** Memory that can be rebuilt. Caches use the room that data and pools leave, and shrink when it is needed. */
        CACHE,
        /** Small enough to live in the reserve, so full pools do not affect it. */
        RESERVED,
        /** The limit for one operation. Large allocations also pass the {@link Headroom}. */
        OPERATION,
        /** Memory outside the heap, which scales with it so that a small container has room for both. */
        NATIVE
    }

    /** Tells the operator how to raise such a limit. */
    public static final String REMEDY = "a larger heap (PRAETOR_JAVA_OPTIONS=-Xmx...) raises the limit";

    private final Kind kind;
    private final int divisor;
    private final long min;
    private final long max;
    private final String contents;

    HeapShare(Kind kind, int divisor, String contents) {
        this(kind, divisor, 0, 0, contents);
    }

    /** @param maxMebibytes zero for no upper bound */
    HeapShare(Kind kind, int divisor, int minMebibytes, int maxMebibytes, String contents) {
        this.kind = kind;
        this.divisor = divisor;
        this.min = (long) minMebibytes << 20;
        this.max = maxMebibytes == 0 ? Long.MAX_VALUE : (long) maxMebibytes << 20;
        this.contents = contents;
    }

    /** The limit in this process, in bytes. */
    public long bytes() {
        return bytesOf(heap());
    }

    /** The limit for a heap of the given size, in bytes. */
    public long bytesOf(long heap) {
        return Math.clamp(heap / divisor, min, max);
    }

    public Kind kind() {
        return kind;
    }

    /** Describes what the share limits, for the manual. */
    public String contents() {
        return contents;
    }

    /** Describes the limit, for the manual: {@code 1/8, at most 64 MiB}. */
    public String formula() {
        return "1/" + divisor
                + (min == 0 ? "" : ", at least " + (min >> 20) + " MiB")
                + (max == Long.MAX_VALUE ? "" : ", at most " + (max >> 20) + " MiB");
    }

    /** The maximum heap size in bytes. To limit something to a part of it, declare a share instead. */
    public static long heap() {
        return Runtime.getRuntime().maxMemory();
    }

    /** The heap in use, including garbage, in bytes. */
    public static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** The heap that is available without a garbage collection, in bytes. */
    public static long free() {
        return heap() - used();
    }
}
