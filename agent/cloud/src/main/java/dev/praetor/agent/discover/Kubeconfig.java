package dev.praetor.agent.discover;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.TlsException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads the current context from kubeconfig files. As in {@code kubectl}, the first file that defines a name wins. */
final class Kubeconfig {

    private final CloudApi api;
    private final List<Entry> documents = new ArrayList<>();

    /** A part of a file. Its relative paths start at the file's directory. */
    private record Entry(Path file, JsonNode fields) {

        Path path(String key) {
            return file.toAbsolutePath().resolveSibling(fields.text(key));
        }

        /** Returns the content of {@code KEY-data}, or else of the file {@code KEY}, or else nothing. */
        byte[] content(String key) throws IOException {
            String data = fields.text(key + "-data");
            if (data.isEmpty()) {
                return fields.text(key).isEmpty() ? new byte[0] : CloudApi.readFile(path(key));
            }
            try {
                return Base64.getDecoder().decode(data.replaceAll("\\s", ""));
            } catch (IllegalArgumentException malformed) {
                throw new IOException(file + ": " + key + "-data is not valid base64", malformed);
            }
        }
    }

    Kubeconfig(List<Path> files, CloudApi api) throws IOException {
        this.api = api;
        for (Path file : files) {
            documents.add(new Entry(file, parse(file)));
        }
    }

    /** The parser's own messages quote the line, which may hold a token. */
    private static JsonNode parse(Path file) throws IOException {
        byte[] content = CloudApi.readFile(file);
        String text = new String(content, UTF_8);
        if (text.stripLeading().startsWith("{")) {
            try {
                // Unlike YAML, JSON may be indented with tabs.
                return JsonNode.parse(content);
            } catch (IOException notJson) {
                // It may be YAML in flow style.
            }
        }
        LoadSettings settings =
                LoadSettings.builder().setSchema(new CoreSchema()).build();
        try {
            Iterator<Object> found = new Load(settings).loadAllFromString(text).iterator();
            return new JsonNode(found.hasNext() ? found.next() : null);
        } catch (MarkedYamlEngineException malformed) {
            throw new IOException(file + ": invalid YAML"
                    + malformed
                            .getProblemMark()
                            .map(mark -> " at line " + (mark.getLine() + 1) + ", column " + (mark.getColumn() + 1))
                            .orElse(""));
        } catch (YamlEngineException | StackOverflowError unreadable) {
            throw new IOException(file + ": the YAML has invalid characters, or is too large or too deeply nested");
        }
    }

    KubernetesServer server() throws IOException {
        String current = documents.stream()
                .map(document -> document.fields().text("current-context"))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElseThrow(() -> new IOException(fileNames() + ": current-context is not set"));
        JsonNode context = find("context", current).fields();
        Entry cluster = find("cluster", context.text("cluster"));
        if (cluster.fields().text("server").isEmpty()) {
            throw new IOException(
                    cluster.file() + ": cluster " + GoQuote.quote(context.text("cluster")) + " has no server");
        }
        Entry user = context.text("user").isEmpty()
                ? new Entry(cluster.file(), new JsonNode(null))
                : find("user", context.text("user"));
        if (user.fields().has("auth-provider")) {
            throw new IOException(
                    user.file() + ": auth-provider is not supported; use exec, a token or a client certificate");
        }
        byte[] certificate = user.content("client-certificate");
        byte[] key = user.content("client-key");
        String authorization = authorization(user);
        if (authorization.isEmpty() && certificate.length == 0 && user.fields().has("exec")) {
            JsonNode granted = CredentialPlugin.run(user.fields().get("exec"), user.file(), api.environment());
            authorization = granted.text("token").isEmpty() ? "" : "Bearer " + api.secret(granted.text("token"));
            certificate = granted.text("clientCertificateData").getBytes(UTF_8);
            key = granted.text("clientKeyData").getBytes(UTF_8);
        }
        return new KubernetesServer(
                CloudApi.baseUrl(cluster.fields().text("server"), ""),
                KubernetesServer.tls(
                        cluster.content("certificate-authority"),
                        cluster.fields().text("insecure-skip-tls-verify").equals("true"),
                        identity(user, certificate, key),
                        api.environment()),
                cluster.fields().text("tls-server-name"),
                authorization);
    }

    private static @Nullable Identity identity(Entry user, byte[] certificate, byte[] key) throws IOException {
        try {
            return certificate.length == 0 ? null : Identity.of(certificate, key);
        } catch (TlsException unusable) {
            throw new IOException(user.file() + ": invalid client certificate: " + unusable.getMessage(), unusable);
        }
    }

    private String authorization(Entry user) throws IOException {
        JsonNode fields = user.fields();
        if (!fields.text("tokenFile").isEmpty()) {
            return "Bearer " + api.readSecret(user.path("tokenFile"));
        }
        if (!fields.text("token").isEmpty()) {
            return "Bearer " + api.secret(fields.text("token").strip());
        }
        if (fields.text("username").isEmpty()) {
            return "";
        }
        String pair = fields.text("username") + ":" + api.secret(fields.text("password"));
        return "Basic " + api.secret(Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)));
    }

    /** Finds a {@code context}, {@code cluster} or {@code user} by name. */
    private Entry find(String kind, String name) throws IOException {
        for (Entry document : documents) {
            for (JsonNode named : document.fields().list(kind + "s")) {
                if (named.text("name").equals(name)) {
                    return new Entry(document.file(), named.get(kind));
                }
            }
        }
        throw new IOException(fileNames() + ": " + kind + " " + GoQuote.quote(name) + " is not defined");
    }

    private String fileNames() {
        return documents.stream().map(document -> document.file().toString()).collect(Collectors.joining(", "));
    }
}
