package dev.praetor.state.snapshot;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.KeyBuilder;
import java.util.List;

/**
 * Extracts the key of a kept record: its ID or name, as in Consul's tables. Singleton types have the empty key. All
 * methods throw {@link dev.praetor.model.wire.MsgpackException} for a malformed value.
 */
final class KeptKeys {

    private static final byte[] NOTHING = {};
    private static final String NAME = "Name";

    private KeptKeys() {}

    /** Returns the key of a kept record. */
    static Bytes of(RecordType type, Bytes value) {
        return switch (type) {
            case INTENTION, CONNECT_CA, CONNECT_CA_PROVIDER_STATE -> parts(text(value, "ID"));
            case SYSTEM_METADATA, INDEX -> parts(text(value, "Key"));
            case CONNECT_CA_CONFIG -> only(value);
            case SERVICE_VIRTUAL_IP -> virtualAddress(value);
            case FREE_VIRTUAL_IP -> {
                only(value);
                yield value;
            }
            case PEERING, PEERING_SECRET, RESOURCE -> protobuf(value, 1);
            case PEERING_TRUST_BUNDLE -> protobuf(value, 2);
            case REGISTER -> registration(value);
            default -> throw new IllegalArgumentException(type + " is not kept");
        };
    }

    private static Bytes only(Bytes value) {
        text(value, NAME);
        return Bytes.EMPTY;
    }

    /** Keyed by peer and service. Before Consul 1.13 there was no peer, and the name was one level higher. */
    private static Bytes virtualAddress(Bytes value) {
        String old = text(value, "Service", NAME);
        return parts(text(value, "Service", "Peer"), old.isEmpty() ? text(value, "Service", "ServiceName", NAME) : old);
    }

    /** An imported node, then its services, then its checks. */
    private static Bytes registration(Bytes value) {
        String service = text(value, "Service", "ID");
        String check = text(value, "Check", "CheckID");
        String kind = !check.isEmpty() ? "2" : !service.isEmpty() ? "1" : "0";
        return parts(text(value, "PeerName"), text(value, "Node"), kind, service, check);
    }

    private static Bytes protobuf(Bytes value, int number) {
        byte[] message = new MsgpackReader(value.array()).rawString().array();
        return Bytes.wrap(ProtobufField.first(message, number));
    }

    private static Bytes parts(String... parts) {
        KeyBuilder key = new KeyBuilder(NOTHING);
        for (String part : parts) {
            key.text(part);
        }
        return Bytes.wrap(key.build());
    }

    /** Returns the string at a path within a struct, or an empty string. */
    private static String text(Bytes value, String... path) {
        MsgpackReader in = new MsgpackReader(value.array());
        for (String name : path) {
            if (!in.beginStruct(new MsgpackFields(List.of(name), List.of(0))) || in.nextField() < 0) {
                return "";
            }
        }
        return in.string();
    }
}
