package dev.praetor.gossip.serf;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.codec.Keyring;
import dev.praetor.gossip.codec.KeyringException;
import dev.praetor.gossip.serf.message.KeyRequest;
import dev.praetor.gossip.serf.message.KeyRequestCodec;
import dev.praetor.gossip.serf.message.KeyResponse;
import dev.praetor.gossip.serf.message.KeyResponseCodec;
import dev.praetor.gossip.serf.message.MessageType;
import dev.praetor.gossip.serf.message.Messages;
import dev.praetor.model.wire.MsgpackException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies keyring queries to the local keyring and persists it (wire-gossip.md section 9, Keyring). Confined to the
 * pool's thread. The file is written on another thread before the response is sent.
 */
final class KeyringResponders {

    private static final String NO_KEYRING = "No keyring to modify (encryption not enabled)";
    private static final String EMPTY_KEYRING = "Keyring is empty (encryption not enabled)";

    private final SerfContext core;
    private final Queries queries;
    private final @Nullable Keyring keyring;
    private final @Nullable KeyringFile file;
    private final Executor disk;

    /**
     * @param disk runs disk I/O, one task at a time
     */
    KeyringResponders(
            SerfContext core, Queries queries, @Nullable Keyring keyring, @Nullable KeyringFile file, Executor disk) {
        this.core = core;
        this.queries = queries;
        this.keyring = keyring;
        this.file = file;
        this.disk = disk;
    }

    void register() {
        queries.register(KeyringOperation.INSTALL.query(), change("install-key", Keyring::add));
        queries.register(KeyringOperation.USE.query(), change("use-key", Keyring::use));
        queries.register(KeyringOperation.REMOVE.query(), change("remove-key", Keyring::remove));
        queries.register(KeyringOperation.LIST.query(), (payload, response) -> list(response));
    }

    /** Thread-safe. */
    List<String> keys() {
        return keyring == null
                ? List.of()
                : keyring.keys().stream().map(KeyringFile::base64).toList();
    }

    /** See {@link dev.praetor.gossip.Pool#replaceKeys}. */
    Reply<Boolean> replace(List<String> expected, List<String> replacement) {
        Keyring current = keyring;
        if (current == null || replacement.isEmpty() || !keys().equals(expected)) {
            return Reply.of(false);
        }
        try {
            List<Bytes> decoded = new ArrayList<>();
            for (String key : replacement) {
                decoded.add(KeyringSetup.decode(key));
            }
            current.replaceWith(new Keyring(decoded.getFirst(), decoded));
        } catch (KeyringException invalid) {
            return Reply.failed(invalid);
        }
        return Reply.by(disk, () -> {
            if (file != null) {
                file.write(current);
            }
            return true;
        });
    }

    /** A change to a keyring. */
    private interface Change {
        void apply(Keyring keyring, Bytes key) throws KeyringException;
    }

    private Responder change(String name, Change change) {
        return (payload, response) -> {
            core.log.info("serf: Received {} query", name);
            Keyring keys = keyring;
            if (keys == null) {
                core.log.error("serf: {}", NO_KEYRING);
                reject(NO_KEYRING, response);
                return;
            }
            try {
                change.apply(keys, key(payload));
            } catch (KeyringException | MsgpackException rejected) {
                core.log.error("serf: Failed to {}: {}", name, rejected.getMessage());
                reject(String.valueOf(rejected.getMessage()), response);
                return;
            }
            persist(keys, response);
        };
    }

    private static Bytes key(Bytes payload) {
        if (MessageType.of(payload.array()) != MessageType.KEY_REQUEST) {
            throw new MsgpackException("not a key request");
        }
        KeyRequest request = Messages.decode(payload.array(), KeyRequestCodec.INSTANCE);
        Bytes key = request.key();
        return key == null ? Bytes.EMPTY : key;
    }

    private void persist(Keyring keys, Consumer<byte[]> response) {
        KeyringFile keyringFile = file;
        if (keyringFile == null) {
            response.accept(encode(new KeyResponse(true, "", null, "")));
            return;
        }
        disk.execute(() -> {
            String error = write(keyringFile, keys);
            core.thread.execute(() -> {
                if (error.isEmpty()) {
                    response.accept(encode(new KeyResponse(true, "", null, "")));
                } else {
                    core.log.error("serf: Failed to write keyring file: {}", error);
                    reject(error, response);
                }
            });
        });
    }

    private static String write(KeyringFile file, Keyring keys) {
        try {
            file.write(keys);
            return "";
        } catch (IOException cause) {
            return "Failed to write keyring file: " + cause;
        }
    }

    private static void reject(String message, Consumer<byte[]> response) {
        response.accept(encode(new KeyResponse(false, message, null, "")));
    }

    private void list(Consumer<byte[]> response) {
        core.log.info("serf: Received list-keys query");
        Keyring keys = keyring;
        if (keys == null) {
            core.log.error("serf: {}", EMPTY_KEYRING);
            reject(EMPTY_KEYRING, response);
            return;
        }
        List<String> all = keys();
        byte[] encoded = encode(new KeyResponse(true, "", all, all.getFirst()));
        int keyCount = all.size();
        while (keyCount > 0 && !queries.fits(Bytes.wrap(encoded))) {
            keyCount--;
            String message = "truncated key list response, showing first " + keyCount + " of " + all.size() + " keys";
            encoded = encode(new KeyResponse(true, message, all.subList(0, keyCount), all.getFirst()));
        }
        response.accept(encoded);
    }

    private static byte[] encode(KeyResponse response) {
        return Messages.encode(MessageType.KEY_RESPONSE, response, KeyResponseCodec.INSTANCE);
    }
}
