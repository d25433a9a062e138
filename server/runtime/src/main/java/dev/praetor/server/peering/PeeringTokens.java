package dev.praetor.server.peering;

import dev.praetor.base.go.GoBase64;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.PkiException;
import dev.praetor.model.peering.PeeringErrors;
import dev.praetor.model.peering.PeeringToken;
import dev.praetor.model.peering.PeeringTokenCodec;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.RpcException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Encodes and validates peering tokens. Errors are {@link RpcException}s with Consul's messages. Pure. */
public final class PeeringTokens {

    private static final int MAX_LENGTH = 256 * 1024;
    private static final int MAX_PORT = 65_535;

    private PeeringTokens() {}

    public static String encode(PeeringToken token) {
        return Base64.getEncoder().encodeToString(JsonWriter.encode(token, PeeringTokenCodec.INSTANCE));
    }

    /** Decodes a token, ignoring whitespace around it. */
    public static PeeringToken decode(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new RpcException(
                    "the peering token has " + text.length() + " characters; the limit is " + MAX_LENGTH);
        }
        GoBase64.Decoded decoded = GoBase64.decode(text.strip());
        if (!decoded.error().isEmpty()) {
            throw new RpcException("failed to decode token: " + decoded.error());
        }
        PeeringToken token;
        try {
            token = JsonReader.decode(decoded.bytes(), PeeringTokenCodec.INSTANCE, JsonMode.LENIENT);
        } catch (JsonException malformed) {
            throw new RpcException(String.valueOf(malformed.getMessage()));
        }
        validate(token);
        return token;
    }

    private static void validate(PeeringToken token) {
        List<String> roots = Objects.requireNonNullElse(token.ca(), List.of());
        for (String root : roots) {
            try {
                Certificate.parse(root);
            } catch (PkiException invalid) {
                throw new RpcException("peering token invalid CA: " + invalid.getMessage());
            }
        }
        List<String> addresses = Stream.concat(
                        Stream.ofNullable(token.manualServerAddresses()), Stream.ofNullable(token.serverAddresses()))
                .flatMap(List::stream)
                .toList();
        require(!addresses.isEmpty(), "peering token server addresses value is empty");
        addresses.forEach(address -> require(isAddress(address), PeeringErrors.invalidAddress(address)));
        require(roots.isEmpty() || !token.serverName().isEmpty(), "peering token server name value is empty");
        require(!token.peerId().isEmpty(), "peering token peer ID value is empty");
        require(!roots.isEmpty(), "peering token CA value is empty; peering requires TLS");
    }

    /** Returns whether a string is a host and a port from 1 to 65535. */
    public static boolean isAddress(String address) {
        try {
            int port = Integer.parseInt(GoHostPort.split(address).port());
            return port >= 1 && port <= MAX_PORT;
        } catch (GoParseException | NumberFormatException invalid) {
            return false;
        }
    }

    private static void require(boolean condition, String error) {
        if (!condition) {
            throw new RpcException(error);
        }
    }
}
