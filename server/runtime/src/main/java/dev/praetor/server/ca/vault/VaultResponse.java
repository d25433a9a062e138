package dev.praetor.server.ca.vault;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A response from Vault.
 *
 * @param request the method and path, for error messages
 */
record VaultResponse(String request, int code, String body) {

    boolean isSuccess() {
        return code >= 200 && code < 300;
    }

    /** Returns this response, or throws with Vault's error messages. */
    VaultResponse requireSuccess() throws IOException {
        return requireSuccess(List.of());
    }

    /** Like {@link #requireSuccess()}, for a request with secrets that Vault's messages may quote. */
    VaultResponse requireSuccess(List<String> secrets) throws IOException {
        if (isSuccess()) {
            return this;
        }
        String errors = find("errors") instanceof List<?> list
                ? list.stream().map(error -> String.valueOf(error).strip()).collect(Collectors.joining("; "))
                : "";
        for (String secret : secrets) {
            errors = errors.replace(secret, "hidden");
        }
        throw new IOException("Vault returned " + code + " for " + request + (errors.isEmpty() ? "" : ": " + errors));
    }

    /** Returns the JSON value at a path, or null. */
    @Nullable
    Object find(String... path) {
        Object value;
        try {
            value = JsonTree.parse(body.getBytes(StandardCharsets.UTF_8));
        } catch (JsonSyntaxException notJson) {
            return null;
        }
        for (String key : path) {
            value = value instanceof Map<?, ?> object ? object.get(key) : null;
        }
        return value;
    }

    String text(String... path) throws IOException {
        if (find(path) instanceof String text && !text.isEmpty()) {
            return text;
        }
        throw new IOException("Vault's response to " + request + " has no " + String.join(".", path));
    }

    Duration seconds(String... path) {
        return Duration.ofSeconds(find(path) instanceof JsonNumber number ? (long) number.doubleValue() : 0);
    }

    /** Omits the body, which may contain a token. */
    @Override
    public String toString() {
        return "VaultResponse[" + request + ", " + code + "]";
    }
}
