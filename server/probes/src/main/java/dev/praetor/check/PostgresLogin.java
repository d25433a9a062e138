package dev.praetor.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.ongres.scram.client.ScramClient;
import com.ongres.scram.common.StringPreparation;
import com.ongres.scram.common.exception.ScramException;
import dev.praetor.check.PostgresWire.Message;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One PostgreSQL session, which logs in and runs queries. The login alone proves nothing: a pooler such as
 * PgBouncer completes it from cached parameters, even while the database is down. Owned by the probing thread.
 */
final class PostgresLogin {

    /** Bounds the CPU time that a server can demand. PostgreSQL's default is 4,096. */
    static final int MAX_SCRAM_ITERATIONS = 100_000;

    private static final String SCRAM_SHA_256 = "SCRAM-SHA-256";

    private static final int MD5_SALT_BYTES = 4;

    private static final int AUTH_OK = 0;
    private static final int AUTH_PASSWORD = 3;
    private static final int AUTH_MD5 = 5;
    private static final int AUTH_SASL = 10;
    private static final int AUTH_SASL_CONTINUE = 11;
    private static final int AUTH_SASL_FINAL = 12;

    private final PostgresWire wire;
    private final PostgresUrl url;

    PostgresLogin(PostgresWire wire, PostgresUrl url) {
        this.wire = wire;
        this.url = url;
    }

    /** @throws PostgresWire.Refusal if the server rejects the login */
    void logIn() throws IOException {
        wire.sendStartup(url.user(), url.database());
        authenticate();
        // Until ReadyForQuery, the server can still refuse, for example because the database does not exist.
        skipUntilReady();
    }

    /**
     * Returns the only value of a query.
     *
     * @param optional whether to return null if the database does not support the query
     */
    @Nullable
    String query(String sql, boolean optional) throws IOException {
        wire.sendQuery(sql);
        String value = null;
        try {
            value = receiveValue();
        } catch (PostgresWire.Refusal refusal) {
            if (!optional || !refusal.isUnsupportedQuery()) {
                throw refusal;
            }
        }
        // A pooler discards its connection to the database if a client leaves during a query.
        skipUntilReady();
        return value;
    }

    private void skipUntilReady() throws IOException {
        Message message;
        do {
            message = wire.receive();
        } while (message.type() != 'Z');
    }

    private String receiveValue() throws IOException {
        Message row = wire.receive();
        while (row.type() != 'D') {
            if (row.type() == 'Z') {
                throw PostgresWire.invalidResponse();
            }
            row = wire.receive();
        }
        // The number of columns and the length of the first precede its text.
        row.readBytes(Short.BYTES + Integer.BYTES);
        return row.readText();
    }

    private void authenticate() throws IOException {
        Message request = receiveAuthentication();
        int method = request.readInt();
        if (method == AUTH_OK) {
            return;
        }
        switch (method) {
            case AUTH_PASSWORD -> wire.sendPassword(password());
            case AUTH_SASL -> scram(request.readStrings());
            case AUTH_MD5 -> wire.sendPassword(md5Password(request.readBytes(MD5_SALT_BYTES)));
            default -> throw unsupported("type " + method);
        }
        expect(AUTH_OK);
    }

    private String md5Password(byte[] salt) throws IOException {
        return "md5" + md5(md5(password(), url.user().getBytes(UTF_8)), salt);
    }

    private static String md5(String text, byte[] salt) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            digest.update(text.getBytes(UTF_8));
            return HexFormat.of().formatHex(digest.digest(salt));
        } catch (NoSuchAlgorithmException disabled) {
            throw new IOException("the server requires MD5 authentication, which this Java runtime disables", disabled);
        }
    }

    private void scram(List<String> mechanisms) throws IOException {
        if (!mechanisms.contains(SCRAM_SHA_256)) {
            throw unsupported(String.join(" ", mechanisms).strip());
        }
        try {
            ScramClient client = ScramClient.builder()
                    .advertisedMechanisms(List.of(SCRAM_SHA_256))
                    // PostgreSQL takes the user from the startup message.
                    .username("*")
                    .password(password().toCharArray())
                    .stringPreparation(StringPreparation.POSTGRESQL_PREPARATION)
                    .build();
            wire.sendSaslStart(SCRAM_SHA_256, client.clientFirstMessage().toString());
            int iterations =
                    client.serverFirstMessage(expect(AUTH_SASL_CONTINUE)).getIterationCount();
            if (iterations > MAX_SCRAM_ITERATIONS) {
                throw new IOException("the server requires " + iterations + " SCRAM iterations; the limit is "
                        + MAX_SCRAM_ITERATIONS);
            }
            wire.sendSaslResponse(client.clientFinalMessage().toString());
            client.serverFinalMessage(expect(AUTH_SASL_FINAL));
        } catch (ScramException | RuntimeException | AssertionError cause) {
            // The library reports some malformed messages with unchecked exceptions or assertions.
            throw new IOException("SCRAM authentication failed: " + cause.getMessage(), cause);
        }
    }

    private String password() throws IOException {
        if (url.password().isEmpty()) {
            throw new IOException("the server requires a password, but the URL has none");
        }
        return url.password();
    }

    /** Receives the given step of the authentication, and returns its data. */
    private String expect(int step) throws IOException {
        Message message = receiveAuthentication();
        if (message.readInt() != step) {
            throw PostgresWire.invalidResponse();
        }
        return message.readText();
    }

    private Message receiveAuthentication() throws IOException {
        Message message = wire.receive();
        if (message.type() != 'R') {
            throw PostgresWire.invalidResponse();
        }
        return message;
    }

    private static IOException unsupported(String method) {
        return new IOException("the server requires " + method
                + " authentication, which checks do not support; use scram-sha-256, md5, password or trust");
    }
}
