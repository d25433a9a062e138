package dev.praetor.state.snapshot;

import dev.praetor.base.Bytes;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.protobuf.MessageReader;
import dev.praetor.base.protobuf.WireType;
import dev.praetor.model.wire.MsgpackException;
import dev.praetor.model.wire.MsgpackFields;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.state.kept.KeptRecord;
import dev.praetor.state.snapshot.format.RecordType;
import dev.praetor.state.table.KeyBuilder;
import java.util.List;

/**
 * Extracts the key of a kept record: its ID or name, as in Consul's tables. Singleton types have the empty key. All
 * methods throw {@link dev.praetor.model.wire.MsgpackException} for a malformed value.
 */
public final class KeptKeys {

    private static final byte[] NO_SCOPE = {};
    private static final String NAME = "Name";

    private KeptKeys() {}

    /** Returns the row in which a restore keeps a record. */
    public static KeptRecord record(RecordType type, Bytes value) {
        return new KeptRecord(type.number(), of(type, value), value);
    }

    /** Returns the key of a kept record. */
    static Bytes of(RecordType type, Bytes value) {
        return switch (type) {
            case INTENTION, CONNECT_CA, CONNECT_CA_PROVIDER_STATE -> join(stringAt(value, "ID"));
            case SYSTEM_METADATA, INDEX -> join(stringAt(value, "Key"));
            case CONNECT_CA_CONFIG -> singletonKey(value);
            case SERVICE_VIRTUAL_IP -> virtualIpKey(value);
            case FREE_VIRTUAL_IP -> {
                singletonKey(value);
                yield value;
            }
            case PEERING, PEERING_SECRET, RESOURCE -> protobuf(value, 1);
            case PEERING_TRUST_BUNDLE -> protobuf(value, 2);
            case REGISTER -> registrationKey(value);
            default -> throw new IllegalArgumentException(type + " is not kept");
        };
    }

    private static Bytes singletonKey(Bytes value) {
        stringAt(value, NAME);
        return Bytes.EMPTY;
    }

    /** Keyed by peer and service. Before Consul 1.13 there was no peer, and the name was one level higher. */
    private static Bytes virtualIpKey(Bytes value) {
        String legacyName = stringAt(value, "Service", NAME);
        return join(
                stringAt(value, "Service", "Peer"),
                legacyName.isEmpty() ? stringAt(value, "Service", "ServiceName", NAME) : legacyName);
    }

    /** An imported node, then its services, then its checks. */
    private static Bytes registrationKey(Bytes value) {
        String service = stringAt(value, "Service", "ID");
        String check = stringAt(value, "Check", "CheckID");
        String kind = !check.isEmpty() ? "2" : !service.isEmpty() ? "1" : "0";
        return join(stringAt(value, "PeerName"), stringAt(value, "Node"), kind, service, check);
    }

    private static Bytes protobuf(Bytes value, int number) {
        byte[] message = new MsgpackReader(value.array()).rawString().array();
        MessageReader in = MessageReader.unmetered(message);
        try {
            for (int field = in.next(); field != 0; field = in.next()) {
                if (field == number && in.wireType() == WireType.LENGTH) {
                    return Bytes.wrap(in.bytes());
                }
            }
            return Bytes.EMPTY;
        } catch (BadMessageException malformed) {
            throw new MsgpackException("proto: cannot parse invalid wire-format data");
        }
    }

    private static Bytes join(String... parts) {
        KeyBuilder key = new KeyBuilder(NO_SCOPE);
        for (String part : parts) {
            key.text(part);
        }
        return Bytes.wrap(key.build());
    }

    /** Returns the string at a path within a struct, or an empty string. */
    private static String stringAt(Bytes value, String... path) {
        MsgpackReader in = new MsgpackReader(value.array());
        for (String name : path) {
            if (!in.beginStruct(new MsgpackFields(List.of(name), List.of(0))) || in.nextField() < 0) {
                return "";
            }
        }
        return in.string();
    }
}
