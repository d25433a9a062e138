package dev.praetor.server;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.protocol.settings.Enrollment;
import java.util.List;

/** The enrollment of a server with {@code auto_encrypt.allow_tls}. */
final class AutoEncryptOnly implements Enrollment {

    @Override
    public TlsPolicy autoEncrypt() {
        return new TlsPolicy(List.of(), true);
    }

    @Override
    public Reply<Bytes> autoConfig(Bytes request, Credentials credentials) {
        return NONE.autoConfig(request, credentials);
    }
}
