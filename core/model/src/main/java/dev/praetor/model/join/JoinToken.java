package dev.praetor.model.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.Digests;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The content of a {@code ptj1_…} token: everything that a new machine needs to find and trust the servers.
 *
 * @param server the role, for checking the local configuration. Servers use the role that they have stored
 * @param addresses the servers' HTTPS addresses, as {@code host:port}
 * @param caHash the SHA-256 of the CA certificate, in hex
 * @param secret in hex
 */
public record JoinToken(
        boolean server, String datacenter, String domain, List<String> addresses, String caHash, String secret) {

    public static final String PREFIX = "ptj1_";
    public static final int SECRET_BYTES = 32;
    public static final int MAX_ADDRESSES = 7;

    private static final int HASH_BYTES = 32;
    private static final int ID_LENGTH = 16;
    private static final int MAX_LENGTH = 4096;
    private static final Pattern FIELD = Pattern.compile("[!-~]+");
    private static final String MALFORMED = "the join token is malformed; check that it was copied completely";

    public JoinToken {
        addresses = List.copyOf(addresses);
    }

    /**
     * Decodes a token.
     *
     * @throws IllegalArgumentException if it is malformed; the message does not quote it
     */
    public static JoinToken parse(String text) {
        if (!text.startsWith(PREFIX)) {
            throw new IllegalArgumentException("a join token must start with " + PREFIX);
        }
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("the join token is longer than " + MAX_LENGTH + " characters");
        }
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(text.substring(PREFIX.length()));
            return read(new DataInputStream(new ByteArrayInputStream(bytes)));
        } catch (IOException | IllegalArgumentException malformed) {
            throw new IllegalArgumentException(MALFORMED, malformed);
        }
    }

    private static JoinToken read(DataInputStream in) throws IOException {
        boolean server = in.readBoolean();
        String datacenter = readField(in);
        String domain = readField(in);
        List<String> addresses = new ArrayList<>();
        for (int remaining = in.readUnsignedByte(); remaining > 0; remaining--) {
            addresses.add(readField(in));
        }
        JoinToken token = new JoinToken(
                server, datacenter, domain, addresses, readHex(in, HASH_BYTES), readHex(in, SECRET_BYTES));
        if (addresses.isEmpty() || addresses.size() > MAX_ADDRESSES || in.read() >= 0) {
            throw new IOException("wrong length");
        }
        return token;
    }

    private static String readField(DataInputStream in) throws IOException {
        String field = in.readUTF();
        if (!FIELD.matcher(field).matches()) {
            throw new IOException("a field is not printable ASCII");
        }
        return field;
    }

    private static String readHex(DataInputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    public String encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeBoolean(server);
            out.writeUTF(datacenter);
            out.writeUTF(domain);
            out.writeByte(addresses.size());
            for (String address : addresses) {
                out.writeUTF(address);
            }
            out.write(HexFormat.of().parseHex(caHash));
            out.write(HexFormat.of().parseHex(secret));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
    }

    /** Returns the name that only servers have in their certificates. */
    public String serverName() {
        return "server." + datacenter + "." + domain;
    }

    /** Returns the hash of a secret, which is what servers store. */
    public static String hash(String secret) {
        return HexFormat.of().formatHex(Digests.sha256().digest(secret.getBytes(UTF_8)));
    }

    /** Returns the public ID of the token with a secret. */
    public static String id(String secret) {
        return hash(secret).substring(0, ID_LENGTH);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "JoinToken[id=" + id(secret) + "]";
    }
}
