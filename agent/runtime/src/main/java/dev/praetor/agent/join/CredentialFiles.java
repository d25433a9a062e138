package dev.praetor.agent.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.agent.config.NetworkConfig;
import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.Settings;
import dev.praetor.agent.config.key.EnrollmentKeys;
import dev.praetor.agent.local.PrivateFiles;
import dev.praetor.agent.tls.TrustFile;
import dev.praetor.base.file.DurableFile;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.pki.PkiException;
import dev.praetor.base.pki.SigningKey;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.pki.SubjectNames;
import dev.praetor.base.pki.Validity;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.gossip.cluster.EnrollmentTag;
import dev.praetor.model.join.ClusterSeed;
import dev.praetor.model.join.ClusterSeedCodec;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.server.join.NodeCertificates;
import dev.praetor.server.join.NodeClaim;
import dev.praetor.state.table.Names;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files in {@code enrollment.directory}, which the agent updates while it runs. All methods block.
 *
 * @param directory owned by the agent's user, unlike the configuration directory around it
 */
public record CredentialFiles(Path directory) {

    /**
     * An agent's key and certificate.
     *
     * @param certificate the leaf
     */
    public record Credentials(SigningKey key, Certificate certificate) {

        /** Returns the URI that names the node and its enrollment. */
        Optional<String> nodeUri() {
            return certificate.names().uris().stream().findFirst();
        }

        boolean isValidAt(Instant now) {
            return !Validity.isPostdated(certificate.notBefore(), now) && !now.isAfter(certificate.notAfter());
        }
    }

    /** Returns the configured files, or null if the agent was set up manually. */
    public static @Nullable CredentialFiles of(RuntimeConfig config) {
        return of(config.settings());
    }

    static @Nullable CredentialFiles of(Settings settings) {
        String directory = settings.get(EnrollmentKeys.DIRECTORY);
        return directory.isEmpty() ? null : new CredentialFiles(Path.of(directory));
    }

    /** Returns the enrollment that an agent's certificate names. */
    public static EnrollmentTag enrollment(RuntimeConfig config) {
        CredentialFiles files = of(config);
        NodeClaim claim = files == null ? null : files.claim();
        return claim == null
                ? EnrollmentTag.NONE
                : new EnrollmentTag(
                        claim.id(), !Names.same(claim.name(), config.node().name()));
    }

    @Nullable
    NodeClaim claim() {
        return NodeClaim.of(certifiedNames().uris());
    }

    /** Returns no names if the certificate is unreadable, which loading or renewing it reports. */
    SubjectNames certifiedNames() {
        try {
            return Certificate.parse(read(certificateFile())).names();
        } catch (IOException | PkiException unreadable) {
            return new SubjectNames(List.of(), List.of(), List.of());
        }
    }

    /** Returns the addresses that an agent's certificate should name, starting with its advertise address. */
    public static List<InetAddress> addresses(RuntimeConfig config) {
        NetworkConfig network = config.network();
        return Stream.concat(
                        Stream.of(network.advertise(), network.bind(), network.advertiseWan()),
                        network.https().stream())
                .flatMap(text -> Stream.ofNullable(GoAddress.parse(text)))
                .filter(address -> !address.isAnyLocalAddress())
                .distinct()
                .limit(NodeCertificates.MAX_ADDRESSES)
                .toList();
    }

    /** Returns a signing request for an agent's addresses, as PEM. */
    public static String signingRequest(SigningKey key, RuntimeConfig config) {
        return SigningRequest.forLeaf(key, new SubjectNames(List.of(), List.of(), addresses(config)));
    }

    /** Returns the file with the certificate chain and the key. They share a file so that they change atomically. */
    public Path certificateFile() {
        return directory.resolve("agent-key.pem");
    }

    TrustFile trustFile() {
        return new TrustFile(directory);
    }

    private Path spareFile() {
        return directory.resolve("agent-key.spare.pem");
    }

    private Path tokenFile() {
        return directory.resolve("agent.token");
    }

    private Path seedFile() {
        return directory.resolve("seed");
    }

    public Credentials readCredentials() throws IOException {
        return parse(certificateFile());
    }

    /** A client agent needs a valid certificate to renew one, so it keeps the last in case the next is postdated. */
    void keepAsSpare() throws IOException {
        PrivateFiles.write(spareFile(), read(certificateFile()).getBytes(UTF_8));
    }

    /** Reads the credentials, after swapping them with the same node's spare ones if only those are valid. */
    Credentials readCredentialsValidAt(Instant now) throws IOException {
        Credentials current = readCredentials();
        if (current.isValidAt(now) || !Files.exists(spareFile())) {
            return current;
        }
        Credentials spare = parse(spareFile());
        if (!spare.isValidAt(now) || !spare.nodeUri().equals(current.nodeUri())) {
            return current;
        }
        byte[] invalid = read(certificateFile()).getBytes(UTF_8);
        PrivateFiles.write(certificateFile(), read(spareFile()).getBytes(UTF_8));
        PrivateFiles.write(spareFile(), invalid);
        return spare;
    }

    private static Credentials parse(Path file) throws IOException {
        try {
            String pem = read(file);
            return new Credentials(SigningKey.parse(pem), Certificate.parse(pem));
        } catch (PkiException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /** Replaces the certificate and key, unless they do not belong together. */
    public void writeCredentials(String chain, SigningKey key) throws IOException {
        if (!Certificate.parse(chain).key().equals(key.publicKey())) {
            throw new IOException("the server returned a certificate for another key");
        }
        PrivateFiles.write(certificateFile(), (chain + key.pem()).getBytes(UTF_8));
    }

    String readToken() throws IOException {
        return Files.exists(tokenFile()) ? read(tokenFile()).strip() : "";
    }

    public void writeToken(String secret) throws IOException {
        PrivateFiles.write(tokenFile(), (secret + "\n").getBytes(UTF_8));
    }

    /** Returns the name that the agent last ran under, or an empty string if it is unknown. */
    String readNodeName() {
        try {
            return read(directory.resolve("node-name")).strip();
        } catch (IOException unknown) {
            return "";
        }
    }

    void writeNodeName(String name) throws IOException {
        DurableFile.replace(directory.resolve("node-name"), name + "\n");
    }

    boolean hasSeed() {
        return Files.exists(seedFile());
    }

    ClusterSeed readSeed() throws IOException {
        byte[] json = read(seedFile()).getBytes(UTF_8);
        try {
            return JsonReader.decodeWhole(json, ClusterSeedCodec.INSTANCE, JsonMode.STRICT);
        } catch (RuntimeException e) {
            throw new IOException(seedFile() + " is damaged", e);
        }
    }

    public void writeSeed(ClusterSeed seed) throws IOException {
        PrivateFiles.write(seedFile(), JsonWriter.encode(seed, ClusterSeedCodec.INSTANCE));
    }

    void deleteSeed() throws IOException {
        DurableFile.delete(seedFile());
    }

    private static String read(Path file) throws IOException {
        try {
            return new String(TextDecoder.read(file), UTF_8);
        } catch (IOException e) {
            throw new IOException("cannot read " + file + ": " + FileErrors.reason(e), e);
        }
    }
}
