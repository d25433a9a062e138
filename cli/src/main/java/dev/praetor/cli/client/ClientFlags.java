package dev.praetor.cli.client;

import dev.praetor.base.Build;
import dev.praetor.base.go.GoNumbers;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.proxy.ProxySettings;
import dev.praetor.base.text.TextDecoder;
import dev.praetor.base.text.TextException;
import dev.praetor.cli.flag.FlagSet;
import dev.praetor.cli.flag.Setting;
import dev.praetor.cli.format.LogLine;
import dev.praetor.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/** The flags and environment variables for connecting to the agent (cli.md sections 1.1 and 1.2). */
public final class ClientFlags {

    private final FlagSet flags = new FlagSet();
    private final Setting<String> address = flags.value(
            "http-addr",
            "Agent `address` as host:port or a URL, or several separated by commas. Defaults to CONSUL_HTTP_ADDR,"
                    + " then to http://127.0.0.1:8500. CONSUL_HTTP_SSL=true selects HTTPS.");
    private final Setting<String> token = flags.value(
            "token",
            "Secret of the ACL token to send. Defaults to CONSUL_HTTP_TOKEN, then to the agent's default token.");
    private final Setting<String> tokenFile = flags.value(
            "token-file", "Reads the ACL token's secret from this file. Defaults to CONSUL_HTTP_TOKEN_FILE.");
    private final Setting<String> caFile =
            flags.value("ca-file", "PEM file of CAs that verify the agent's certificate. Defaults to CONSUL_CACERT.");
    private final Setting<String> caPath =
            flags.value("ca-path", "Like -ca-file, for a directory of PEM files. Defaults to CONSUL_CAPATH.");
    private final Setting<String> certificate = flags.value(
            "client-cert",
            "Certificate file to present to an agent with verify_incoming. Defaults to CONSUL_CLIENT_CERT.");
    private final Setting<String> key =
            flags.value("client-key", "Private key file for -client-cert. Defaults to CONSUL_CLIENT_KEY.");
    private final Setting<String> serverName = flags.value(
            "tls-server-name",
            "Name to send as SNI and to expect in the agent's certificate. Defaults to CONSUL_TLS_SERVER_NAME.");

    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** The flags, to be parsed together with the command's own. */
    public FlagSet flags() {
        return flags;
    }

    /**
     * Creates a client from the flags and the environment.
     *
     * @throws ClientException if a file cannot be read or the address is invalid
     */
    public ConsulClient connect(Terminal terminal) throws ClientException {
        return connect(terminal, token(terminal));
    }

    /** Creates a client without a token, for logging in. The configured token may be stale or may not exist yet. */
    public ConsulClient connectAnonymously(Terminal terminal) throws ClientException {
        return connect(terminal, "");
    }

    /** Creates a client with a token other than the configured one. */
    public ConsulClient connect(Terminal terminal, String secret) throws ClientException {
        boolean secure = boolEnv(terminal, "CONSUL_HTTP_SSL", false);
        String location = flagOrEnv(address, terminal, "CONSUL_HTTP_ADDR");
        ClientTls tls = new TlsSettings(
                        caFile(terminal),
                        caPath(terminal),
                        flagOrEnv(certificate, terminal, "CONSUL_CLIENT_CERT"),
                        flagOrEnv(key, terminal, "CONSUL_CLIENT_KEY"),
                        flagOrEnv(serverName, terminal, "CONSUL_TLS_SERVER_NAME"),
                        boolEnv(terminal, "CONSUL_HTTP_SSL_VERIFY", true))
                .load();
        Map<String, List<String>> headers = new TreeMap<>();
        if (secret.chars().anyMatch(Character::isISOControl)) {
            throw new ClientException("the ACL token contains a newline or another control character");
        }
        if (!secret.isEmpty()) {
            headers.put(ConsulClient.TOKEN_HEADER, List.of(secret));
        }
        String basic = terminal.variable("CONSUL_HTTP_AUTH");
        if (!basic.isEmpty()) {
            String pair = basic.indexOf(':') < 0 ? basic + ":" : basic;
            headers.put(
                    "Authorization",
                    List.of("Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8))));
        }
        List<Address> agents = Address.parseAll(location, secure);
        ConsulClient client = new ConsulClient(agents, tls, ProxySettings.of(terminal.environment()), headers);
        if (Build.current().runsAsConsul()) {
            return client;
        }
        if (!hasWarned.getAndSet(true)) {
            warnAboutIgnoredVariables(terminal);
        }
        return client.withAdvice(
                location.isEmpty()
                        ? "start the agent (for development: praetor agent -dev), or select another with -http-addr or"
                                + " CONSUL_HTTP_ADDR"
                        : "check that an agent is running and listens on this address");
    }

    /** A setting that a flag overrides needs no warning, because no variable would apply. */
    private void warnAboutIgnoredVariables(Terminal terminal) {
        IgnoredVariables ignored = new IgnoredVariables(terminal);
        boolean hasToken = token.isGiven() || tokenFile.isGiven();
        ignored.check("HTTP_ADDR", address.isGiven(), "ADDR", "ADDRESS", "ADDRESSES");
        ignored.check(
                "HTTP_TOKEN",
                hasToken || !terminal.variable("CONSUL_HTTP_TOKEN_FILE").isEmpty(),
                "TOKEN");
        ignored.check("HTTP_TOKEN_FILE", hasToken, "TOKEN_FILE");
        ignored.check("HTTP_AUTH", false);
        ignored.check("HTTP_SSL", false);
        ignored.check("HTTP_SSL_VERIFY", false);
        ignored.check("CACERT", caFile.isGiven(), "TLS_CA_FILE");
        ignored.check("CAPATH", caPath.isGiven());
        ignored.check("CLIENT_CERT", certificate.isGiven(), "TLS_CERT_FILE");
        ignored.check("CLIENT_KEY", key.isGiven(), "TLS_KEY_FILE");
        ignored.check("TLS_SERVER_NAME", serverName.isGiven());
    }

    public String caFile(Terminal terminal) {
        return flagOrEnv(caFile, terminal, "CONSUL_CACERT");
    }

    public String caPath(Terminal terminal) {
        return flagOrEnv(caPath, terminal, "CONSUL_CAPATH");
    }

    private static String flagOrEnv(Setting<String> flag, Terminal terminal, String variable) {
        return flag.get().isEmpty() ? terminal.variable(variable) : flag.get().strip();
    }

    /** Returns the ACL token, or the empty string. */
    public String token(Terminal terminal) throws ClientException {
        String secret = tokenFrom(tokenFile.get(), terminal);
        if (!secret.isEmpty()) {
            return secret;
        }
        if (!token.get().isEmpty()) {
            return token.get().strip();
        }
        secret = tokenFrom(terminal.variable("CONSUL_HTTP_TOKEN_FILE"), terminal);
        return secret.isEmpty() ? terminal.variable("CONSUL_HTTP_TOKEN") : secret;
    }

    /**
     * Returns a client that reads the token file for each request. It keeps its token if the file is unusable, as in
     * the middle of a rotation, or is a pipe, which can be read only once.
     */
    public ConsulClient rereadToken(ConsulClient client, Terminal terminal) {
        String file = tokenFile.get().isEmpty() && token.get().isEmpty()
                ? terminal.variable("CONSUL_HTTP_TOKEN_FILE")
                : tokenFile.get();
        AtomicReference<String> latest = new AtomicReference<>("");
        return client.withToken(() -> latest.updateAndGet(previous -> tokenIn(file, previous)));
    }

    private static String tokenIn(String file, String previous) {
        try {
            String secret = Files.isRegularFile(Path.of(file)) ? read(file) : "";
            return secret.isEmpty() || secret.chars().anyMatch(Character::isISOControl) ? previous : secret;
        } catch (ClientException unreadable) {
            return previous;
        }
    }

    private static String tokenFrom(String file, Terminal terminal) throws ClientException {
        if (file.isEmpty()) {
            return "";
        }
        String content = read(file);
        if (content.isEmpty()) {
            terminal.error().println("Warning: the token file " + GoQuote.quote(file) + " is empty and is ignored");
        }
        return content;
    }

    private static String read(String file) throws ClientException {
        String prefix = "Error loading token file " + file + " : open " + file + ": ";
        try {
            return new String(TextDecoder.read(Path.of(file)), StandardCharsets.UTF_8).strip();
        } catch (TextException e) {
            throw new ClientException("Error loading token file " + file + " : " + e.text());
        } catch (NoSuchFileException e) {
            throw new ClientException(prefix + "no such file or directory");
        } catch (IOException e) {
            throw new ClientException(
                    Files.isDirectory(Path.of(file))
                            ? "Error loading token file " + file + " : read " + file + ": is a directory"
                            : prefix + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage()));
        }
    }

    private static boolean boolEnv(Terminal terminal, String variable, boolean defaultValue) {
        String text = terminal.variable(variable);
        try {
            return text.isEmpty() ? defaultValue : GoNumbers.parseBool(text);
        } catch (GoParseException e) {
            String warning =
                    LogLine.now("WARN", "consul-api: could not parse " + variable, String.valueOf(e.getMessage()));
            // Consul parses these variables twice and prints the warning twice (cli.md 1.2).
            terminal.error().println(warning);
            terminal.error().println(warning);
            return defaultValue;
        }
    }
}
