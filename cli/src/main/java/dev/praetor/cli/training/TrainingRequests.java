package dev.praetor.cli.training;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Sends the HTTP requests and DNS queries in {@code requests.txt} to an agent. Thread-safe. */
final class TrainingRequests {

    private static final int DNS_TIMEOUT_MILLIS = 10_000;

    /** The secrets of two tokens that the phase {@code once} creates. Their requests are checked against ACL rules. */
    final String applicationToken = UUID.randomUUID().toString();

    final String operatorToken = UUID.randomUUID().toString();

    private final List<String> table = Table.read("requests.txt");
    private final Map<String, String> constants = new HashMap<>();
    private final String kind;
    private final InetSocketAddress dns;

    TrainingRequests(String kind, String address, InetSocketAddress dns) throws IOException, GeneralSecurityException {
        this.kind = kind;
        this.dns = dns;
        constants.putAll(Map.of(
                "$kind", kind, "$address", address, "$application", applicationToken, "$operator", operatorToken));
        if (kind.equals("agent")) {
            signJwt();
        }
    }

    private void signJwt() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        KeyPair keys = generator.generateKeyPair();
        Base64.Encoder url = Base64.getUrlEncoder().withoutPadding();
        String content = url.encodeToString("{\"alg\":\"RS256\"}".getBytes(UTF_8)) + "."
                + url.encodeToString(
                        "{\"aud\":\"training\",\"sub\":\"web\",\"nbf\":1,\"exp\":9000000000}".getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(keys.getPrivate());
        signature.update(content.getBytes(UTF_8));
        constants.put("$jwt", content + "." + url.encodeToString(signature.sign()));
        String key = Base64.getEncoder().encodeToString(keys.getPublic().getEncoded());
        constants.put("$key", "-----BEGIN PUBLIC KEY-----\\n" + key + "\\n-----END PUBLIC KEY-----");
    }

    /** Sends a phase's requests once, and returns a message for each that failed. */
    List<String> send(String phase, int round, ConsulClient client) {
        Map<String, String> variables = new HashMap<>(constants);
        variables.put("$n", Integer.toString(round));
        List<String> failures = new ArrayList<>();
        boolean selected = false;
        for (String line : table) {
            if (line.startsWith("[")) {
                selected = line.startsWith("[" + phase) && line.contains(" " + kind);
            } else if (selected) {
                try {
                    send(line, variables, client);
                } catch (ClientException | IOException failure) {
                    failures.add(line + ": " + failure.getMessage());
                }
            }
        }
        return failures;
    }

    private void send(String template, Map<String, String> variables, ConsulClient client)
            throws ClientException, IOException {
        String line = template;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            line = line.replace(variable.getKey(), variable.getValue());
        }
        String[] words = line.split(" ", 2);
        String method = words[0];
        // A read has no body, so its target may contain spaces.
        String[] rest = words[1].split(" ", method.equals("GET") ? 1 : 2);
        if (method.equals("UDP") || method.equals("TCP")) {
            query(method, rest[0], Integer.parseInt(rest[1]));
            return;
        }
        byte[] body = (rest.length > 1 ? rest[1] : "").getBytes(UTF_8);
        AgentResponse response = client.send(method, target(rest[0]), body).requireSuccess();
        if (body.length > 0 && response.text().startsWith("{")) {
            Map<String, ?> fields = response.object();
            List.of("ID", "AccessorID").forEach(name -> variables.put("$" + name, String.valueOf(fields.get(name))));
        }
    }

    private static Target target(String text) {
        String[] parts = text.replace('?', '&').split("&", -1);
        Target target = new Target(parts[0]);
        for (String parameter : List.of(parts).subList(1, parts.length)) {
            String[] pair = parameter.split("=", 2);
            target.with(pair[0], pair.length > 1 ? pair[1] : "");
        }
        return target;
    }

    private void query(String transport, String name, int type) throws IOException {
        StringBuilder message = new StringBuilder("\0\1\1\0\0\1\0\0\0\0\0\0");
        for (String label : name.split("\\.", -1)) {
            message.append((char) label.length()).append(label);
        }
        message.append("\0\0").append((char) type).append("\0\1");
        if (transport.equals("TCP")) {
            try (Socket socket = new Socket(dns.getAddress(), dns.getPort())) {
                socket.setSoTimeout(DNS_TIMEOUT_MILLIS);
                socket.getOutputStream().write(("\0" + (char) message.length() + message).getBytes(ISO_8859_1));
                socket.getInputStream().readNBytes(2);
            }
            return;
        }
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(dns);
            socket.setSoTimeout(DNS_TIMEOUT_MILLIS);
            socket.send(new DatagramPacket(message.toString().getBytes(ISO_8859_1), message.length()));
            socket.receive(new DatagramPacket(new byte[512], 512));
        }
    }
}
