package dev.praetor.migration.replay;

import dev.praetor.base.Bytes;
import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.acl.ACLTokenBatchDeleteRequestCodec;
import dev.praetor.model.acl.ACLTokenBatchSetRequest;
import dev.praetor.model.acl.ACLTokenBatchSetRequestCodec;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.catalog.RegisterRequestCodec;
import dev.praetor.model.connect.CARequestCodec;
import dev.praetor.model.coordinate.CoordinateBatchCodec;
import dev.praetor.model.federation.FederationStateRequest;
import dev.praetor.model.federation.FederationStateRequestCodec;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.KVSRequestCodec;
import dev.praetor.model.migration.ReplayedWrite;
import dev.praetor.model.migration.ReplayedWriteBuilder;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.operator.SystemMetadataRequestCodec;
import dev.praetor.model.request.DeregisterRequestBuilder;
import dev.praetor.model.request.DeregisterRequestCodec;
import dev.praetor.model.request.TombstoneRequest;
import dev.praetor.model.request.TombstoneRequestCodec;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.session.SessionRequestCodec;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.model.txn.TxnRequestCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.server.stored.StoredObjects;
import dev.praetor.state.catalog.CatalogLimits;
import dev.praetor.state.table.Names;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates the entries of Consul's log into the writes that a standby replays. Pure and thread-safe.
 *
 * <p>A takeover checks the stored objects of each copy, which takes too long to repeat during the pause. So no object
 * that would fail that check may be translated. It then forces a new copy, whose check names it.
 */
final class LogTranslator {
    /** Lets older servers skip a command. It says nothing about the command's effect on the servers that know it. */
    private static final int IGNORE_UNKNOWN_FLAG = 128;

    private static final int REGISTER = 0;
    private static final int DEREGISTER = 1;
    private static final int KVS = 2;
    private static final int SESSION = 3;
    private static final int TOMBSTONE = 5;
    private static final int COORDINATES = 6;
    private static final int TXN = 8;
    private static final int CONNECT_CA = 13;
    private static final int TOKEN_SET = 17;
    private static final int TOKEN_DELETE = 18;
    private static final int CONNECT_CA_LEAF = 21;
    private static final int FEDERATION_STATE = 30;
    private static final int SYSTEM_METADATA = 31;
    private static final int VERIFIER_CHECKPOINT = 41;

    /** Consul's names for its commands, by type number. A dash stands for a number that no command has. */
    private static final List<String> NAMES = List.of("""
        Register Deregister KVS Session ACL Tombstone CoordinateBatchUpdate PreparedQuery Txn Autopilot Area
        ACLBootstrap Intention ConnectCA - - - ACLTokenSet ACLTokenDelete ACLPolicySet ACLPolicyDelete ConnectCALeaf
        ConfigEntry ACLRoleSet ACLRoleDelete ACLBindingRuleSet ACLBindingRuleDelete ACLAuthMethodSet
        ACLAuthMethodDelete - FederationState SystemMetadata - - - PeeringWrite PeeringDelete PeeringTerminateByID
        PeeringTrustBundleWrite PeeringTrustBundleDelete PeeringSecretsWrite RaftLogVerifierCheckpoint
        ResourceOperation UpdateVirtualIP\
        """.split("\\s+"));

    private static final Bytes CHECKPOINT_MARKER = Bytes.wrap(HexFormat.of().parseHex("03a59203d6f9d1af"));

    private static final Set<String> KEY_WRITES =
            Set.of("set", "cas", "lock", "unlock", "delete", "delete-cas", "delete-tree");
    private static final Set<String> KEY_CONDITIONS = Set.of("get", "check-index", "check-session", "check-not-exists");

    /** These cannot fail, so they have no effect on a transaction. */
    private static final Set<String> KEY_READS = Set.of("get-tree", "get-or-empty");

    private static final Set<String> CATALOG_VERBS = Set.of("get", "set", "cas", "delete", "delete-cas");
    private static final WriteRequest NO_TOKEN = new WriteRequest("");

    private final LogEntry entry;
    private final ProxySettingsValidator validator;
    private final int type;

    private LogTranslator(LogEntry entry, ProxySettingsValidator validator) {
        this.validator = validator;
        this.entry = entry;
        type = entry.data().array()[0] & 0xff & ~IGNORE_UNKNOWN_FLAG;
    }

    /** Returns the write, or null if the entry does not change the state. */
    static @Nullable ReplayedWrite translate(LogEntry entry, ProxySettingsValidator validator)
            throws UntranslatedException {
        if (entry.type() == LogEntry.NOOP
                || entry.type() == LogEntry.BARRIER
                || entry.type() == LogEntry.CONFIGURATION) {
            return null;
        }
        if (entry.type() != LogEntry.COMMAND || entry.data().isEmpty()) {
            throw new UntranslatedException(entry.index(), "a Raft entry of type " + entry.type());
        }
        return new LogTranslator(entry, validator).command();
    }

    private @Nullable ReplayedWrite command() throws UntranslatedException {
        if (type == VERIFIER_CHECKPOINT && entry.data().length() == 2 && isCheckpoint(entry.extensions())) {
            return null;
        }
        if (!entry.extensions().isEmpty()) {
            throw new UntranslatedException(entry.index(), "a chunk of a large command");
        }
        if (type == CONNECT_CA_LEAF) {
            // It gives a certificate its index, and changes only a row of the index table that nothing reads.
            return null;
        }
        ReplayedWriteBuilder write = new ReplayedWriteBuilder().index(entry.index());
        switch (type) {
            case REGISTER -> write.register(register(decode(RegisterRequestCodec.INSTANCE)));
            case DEREGISTER ->
                write.deregister(DeregisterRequestBuilder.from(decode(DeregisterRequestCodec.INSTANCE))
                        .writeRequest(NO_TOKEN)
                        .build());
            case KVS -> write.key(key(decode(KVSRequestCodec.INSTANCE)));
            case SESSION -> write.session(session(decode(SessionRequestCodec.INSTANCE)));
            case TOMBSTONE -> write.reap(reap(decode(TombstoneRequestCodec.INSTANCE)));
            case COORDINATES ->
                write.coordinates(decode(CoordinateBatchCodec.INSTANCE).coordinates());
            case TXN -> write.txn(transaction(decode(TxnRequestCodec.INSTANCE)));
            case CONNECT_CA -> {
                require(decode(CARequestCodec.INSTANCE).op().equals("increment-provider-serial"), "a change of the CA");
                write.caSerial(true);
            }
            case TOKEN_SET -> write.setTokens(tokens(decode(ACLTokenBatchSetRequestCodec.INSTANCE)));
            case TOKEN_DELETE -> write.deleteTokens(decode(ACLTokenBatchDeleteRequestCodec.INSTANCE));
            case FEDERATION_STATE -> write.federation(federation(decode(FederationStateRequestCodec.INSTANCE)));
            case SYSTEM_METADATA -> write.metadata(metadata(decode(SystemMetadataRequestCodec.INSTANCE)));
            default -> throw new UntranslatedException(entry.index(), name());
        }
        return write.build();
    }

    /** A chunk may start with any byte, so only the extensions tell it from a checkpoint. */
    private static boolean isCheckpoint(Bytes extensions) {
        return extensions.isEmpty() || extensions.startsWith(CHECKPOINT_MARKER);
    }

    private <T> T decode(Codec<T> codec) throws UntranslatedException {
        byte[] data = entry.data().array();
        List<String> unknown = new ArrayList<>();
        MsgpackReader in = MsgpackReader.bounded(data, 1, data.length).reportingUnknownFields(unknown::add);
        T request;
        try {
            request = in.value(codec, codec.zero());
        } catch (MsgpackException malformed) {
            throw unsupported("an encoding that Praetor cannot read");
        }
        if (!unknown.isEmpty()) {
            throw unsupported("the unknown field " + GoQuote.quote(unknown.getFirst()));
        }
        return request;
    }

    private RegisterRequest register(RegisterRequest request) throws UntranslatedException {
        String peer = request.peerName();
        require(
                (request.service() == null || request.service().peerName().equals(peer))
                        && CatalogLimits.requestChecks(request).stream()
                                .allMatch(check -> check.peerName().equals(peer)),
                "several peer names");
        requireUsable(request.service() == null || StoredObjects.isUsable(request.service(), validator));
        return RegisterRequestBuilder.from(request).writeRequest(NO_TOKEN).build();
    }

    private ACLTokenBatchSetRequest tokens(ACLTokenBatchSetRequest request) throws UntranslatedException {
        requireUsable(Lists.orEmpty(request.tokens()).stream().allMatch(StoredObjects::isUsable));
        return request;
    }

    private KVSRequest key(KVSRequest request) throws UntranslatedException {
        requireOperation(KEY_WRITES.contains(request.op()));
        return new KVSRequest("", request.op(), request.dirEnt(), NO_TOKEN);
    }

    private SessionRequest session(SessionRequest request) throws UntranslatedException {
        requireOperation(request.op().equals("create") || request.op().equals("destroy"));
        return new SessionRequest("", request.op(), request.session(), NO_TOKEN);
    }

    private TombstoneRequest reap(TombstoneRequest request) throws UntranslatedException {
        requireOperation(request.op().equals("reap"));
        return new TombstoneRequest("", request.op(), request.reapIndex(), NO_TOKEN);
    }

    private FederationStateRequest federation(FederationStateRequest request) throws UntranslatedException {
        requireOperation(request.op().equals(FederationStateRequest.UPSERT)
                || request.op().equals(FederationStateRequest.DELETE));
        String datacenter = request.state() == null ? "" : request.state().datacenter();
        require(datacenter.equals(Names.lower(datacenter)), "an uppercase datacenter name");
        return new FederationStateRequest("", request.op(), request.state(), NO_TOKEN);
    }

    /** Praetor's own entries, such as the features in use, must not be changed from outside. */
    private SystemMetadataRequest metadata(SystemMetadataRequest request) throws UntranslatedException {
        require(
                request.op().equals(SystemMetadataRequest.UPSERT)
                        && !request.entry().key().isEmpty()
                        && !request.entry().key().startsWith("praetor/"),
                "an unusual key or operation");
        return new SystemMetadataRequest("", request.op(), request.entry(), NO_TOKEN);
    }

    private TxnRequest transaction(TxnRequest request) throws UntranslatedException {
        List<TxnOp> operations = new ArrayList<>();
        for (TxnOp operation : Objects.requireNonNullElse(request.ops(), List.<TxnOp>of())) {
            if (operation.kv() == null || !KEY_READS.contains(operation.kv().verb())) {
                requireOperation(isKnown(operation));
                requireUsable(operation.service() == null
                        || StoredObjects.isUsable(operation.service().service(), validator));
                operations.add(operation);
            }
        }
        return new TxnRequest("", List.copyOf(operations), NO_TOKEN);
    }

    private static boolean isKnown(TxnOp operation) {
        if (Stream.of(operation.kv(), operation.node(), operation.service(), operation.check(), operation.session())
                        .filter(Objects::nonNull)
                        .count()
                != 1) {
            return false;
        }
        if (operation.kv() != null) {
            return KEY_WRITES.contains(operation.kv().verb())
                    || KEY_CONDITIONS.contains(operation.kv().verb());
        }
        if (operation.node() != null) {
            return isLocal(operation.node().verb(), operation.node().node().peerName());
        }
        if (operation.service() != null) {
            return isLocal(
                    operation.service().verb(), operation.service().service().peerName());
        }
        return operation.check() != null
                && isLocal(operation.check().verb(), operation.check().check().peerName());
    }

    private static boolean isLocal(String verb, String peer) {
        return CATALOG_VERBS.contains(verb) && peer.isEmpty();
    }

    private void requireOperation(boolean known) throws UntranslatedException {
        require(known, "an unknown operation");
    }

    private void requireUsable(boolean usable) throws UntranslatedException {
        require(usable, "an object that Praetor cannot use");
    }

    private void require(boolean supported, String otherwise) throws UntranslatedException {
        if (!supported) {
            throw unsupported(otherwise);
        }
    }

    private UntranslatedException unsupported(String content) {
        return new UntranslatedException(entry.index(), name() + " with " + content);
    }

    private String name() {
        return type < NAMES.size() && !NAMES.get(type).equals("-") ? NAMES.get(type) : "a command of type " + type;
    }
}
