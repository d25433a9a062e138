package dev.praetor.cli.command.intention;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.model.intention.Intention;
import dev.praetor.model.intention.IntentionCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;

/** Decodes intentions from responses and formats them for output. */
final class IntentionText {

    private IntentionText() {}

    /** Decodes a response that contains one intention. */
    static Intention readIntention(AgentResponse response) throws ClientException {
        return read(response, IntentionCodec.INSTANCE);
    }

    /** Decodes a response with the given codec, ignoring unknown fields. */
    static <T> T read(AgentResponse response, Codec<T> codec) throws ClientException {
        try {
            return JsonReader.decode(response.requireSuccess().body(), codec, JsonMode.LENIENT, codec.zero());
        } catch (JsonException malformed) {
            throw new ClientException(String.valueOf(malformed.getMessage()));
        }
    }

    /** Formats an intention as {@code web => db (allow)}. */
    static String of(Intention intention) {
        int permissions =
                intention.permissions() == null ? 0 : intention.permissions().size();
        String decision = switch (permissions) {
            case 0 -> intention.action();
            case 1 -> "1 permission";
            default -> permissions + " permissions";
        };
        return source(intention) + " => " + destination(intention) + " (" + decision + ")";
    }

    static String source(Intention intention) {
        return qualifiedName(intention.sourceNamespace(), intention.sourceName());
    }

    static String destination(Intention intention) {
        return qualifiedName(intention.destinationNamespace(), intention.destinationName());
    }

    private static String qualifiedName(String namespace, String name) {
        return namespace.isEmpty() || namespace.equals(Intention.DEFAULT_NAMESPACE) ? name : namespace + "/" + name;
    }
}
