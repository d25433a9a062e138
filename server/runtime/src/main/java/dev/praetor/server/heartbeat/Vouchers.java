package dev.praetor.server.heartbeat;

import dev.praetor.model.heartbeat.HeartbeatRequest;
import dev.praetor.model.operator.SystemMetadataEntry;
import dev.praetor.model.operator.SystemMetadataRequest;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.system.SystemMetadata;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Signs a verified process's identity with a key that the datacenter's servers share. See the package's design note. */
final class Vouchers {
    private static final String KEY = "praetor/heartbeat-key";
    private static final String ALGORITHM = "HmacSHA256";

    private Vouchers() {}

    /** Returns the command that creates the key, or {@code null} if it exists. */
    static @Nullable SystemMetadataRequest createKey(StateSnapshot state) {
        if (SystemMetadata.get(state, KEY) != null) {
            return null;
        }
        SystemMetadataEntry key = new SystemMetadataEntry(KEY, UUID.randomUUID().toString(), new RaftIndex(0, 0));
        return new SystemMetadataRequest("", SystemMetadataRequest.UPSERT, key, Responses.NO_TOKEN);
    }

    /** Returns the voucher for a heartbeat's process and token, and this version of its row. Empty without a key. */
    static String issue(StateSnapshot state, HeartbeatRequest request, long rowIndex) {
        SystemMetadataEntry key = SystemMetadata.get(state, KEY);
        if (key == null) {
            return "";
        }
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.value().getBytes(StandardCharsets.UTF_8), ALGORITHM));
            mac.update(VerifiedAgents.processDigest(request));
            mac.update(VerifiedAgents.tokenDigest(request));
            return HexFormat.of().formatHex(mac.doFinal(Long.toString(rowIndex).getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static boolean isValid(StateSnapshot state, HeartbeatRequest request, long rowIndex) {
        return !request.voucher().isEmpty()
                && MessageDigest.isEqual(
                        issue(state, request, rowIndex).getBytes(StandardCharsets.UTF_8),
                        request.voucher().getBytes(StandardCharsets.UTF_8));
    }
}
