package dev.praetor.server.endpoint.acl;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLOIDCAuthURLParams;
import dev.praetor.model.acl.ACLOIDCAuthURLResponse;
import dev.praetor.model.acl.ACLOIDCCallbackParams;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.acl.OidcMethodName;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.OidcMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.server.auth.method.Identity;
import dev.praetor.server.auth.method.MethodException;
import dev.praetor.server.auth.method.OidcChallenge;
import dev.praetor.server.auth.method.OidcMethod;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.state.acl.AclTables;
import dev.praetor.state.acl.ListAclRows;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;

/** Starts and completes OIDC logins. Thread-safe. */
final class OidcLogins {

    /** Anyone may start a login, and the leader holds its metadata until the callback. */
    private static final int MAX_META_BYTES = 1024;

    private static final int MAX_CODE_LENGTH = 16 * 1024;
    private static final int MAX_QUOTED_LENGTH = 256;
    private static final String DESCRIPTION = "token created via OIDC login";
    private static final String DENIED = "Permission denied: ";

    private final AclTools tools;
    private final Validators validators;
    private final Logins logins;
    private final PendingLogins pending;

    /** Initialized by the first login. */
    private static final class Secrets {
        static final SecureRandom RANDOM = new SecureRandom();
    }

    OidcLogins(AclTools tools, Validators validators, Logins logins, PendingLogins pending) {
        this.tools = tools;
        this.validators = validators;
        this.logins = logins;
        this.pending = pending;
    }

    Reply<RpcResponse<List<OidcMethodName>>> list() {
        return Reply.of(Responses.unshared(new ListAclRows<>(AclTables.AUTH_METHODS)
                .run(tools.state()).value().stream()
                        .filter(method -> method.type().equals(ACLAuthMethod.OIDC))
                        .map(method -> new OidcMethodName(method.name(), method.displayName()))
                        .toList()));
    }

    Reply<RpcResponse<ACLOIDCAuthURLResponse>> start(ACLOIDCAuthURLParams params) {
        ACLAuthMethod row = logins.requireMethod(params.authMethod());
        if (!row.type().equals(ACLAuthMethod.OIDC)) {
            throw invalid("auth method " + quote(row.name()) + " has type " + quote(row.type()) + ", not \"oidc\"");
        }
        String description = Logins.description(DESCRIPTION, params.meta());
        int metaBytes = description.getBytes(StandardCharsets.UTF_8).length - (DESCRIPTION + ": ").length();
        if (metaBytes > MAX_META_BYTES) {
            throw invalid("Meta has " + metaBytes + " bytes as JSON, the limit is " + MAX_META_BYTES);
        }
        return validators.runBlocking(() -> {
            OidcMethod method = (OidcMethod) validators.of(row);
            if (!method.allowsRedirectTo(params.redirectUri())) {
                throw invalid("unauthorized redirect_uri " + quote(params.redirectUri())
                        + ": add it to the AllowedRedirectURIs of auth method " + quote(row.name()));
            }
            OidcChallenge challenge = OidcChallenge.generate(Secrets.RANDOM, params.redirectUri());
            pending.add(new PendingLogins.Login(
                    row.name(),
                    row.raftIndex().modifyIndex(),
                    challenge,
                    OidcChallenge.hash(params.clientNonce()),
                    description));
            return Responses.unshared(new ACLOIDCAuthURLResponse(method.authUrl(challenge)));
        });
    }

    Reply<RpcResponse<ACLToken>> complete(ACLOIDCCallbackParams params) {
        ACLAuthMethod row = logins.requireMethod(params.authMethod());
        PendingLogins.Login login = pending.take(params.state());
        if (login == null) {
            throw new RpcException(
                    ErrorCode.PERMISSION_DENIED,
                    DENIED + "the OIDC state is unknown, expired or already used; sign in again");
        }
        if (!login.method().equals(row.name())) {
            throw new RpcException(
                    ErrorCode.PERMISSION_DENIED, DENIED + "the login was started with another auth method");
        }
        if (login.methodIndex() != row.raftIndex().modifyIndex()) {
            throw new RpcException(
                    ErrorCode.PERMISSION_DENIED, DENIED + "the auth method changed during the login; sign in again");
        }
        if (!login.clientNonceHash().equals(OidcChallenge.hash(params.clientNonce()))) {
            throw new RpcException(
                    ErrorCode.PERMISSION_DENIED, DENIED + "ClientNonce does not match the one that started the login");
        }
        if (params.code().isEmpty() || params.code().length() > MAX_CODE_LENGTH) {
            throw new RpcException(
                    ErrorCode.PERMISSION_DENIED,
                    DENIED + "Code must have 1 to " + MAX_CODE_LENGTH + " characters, got "
                            + params.code().length());
        }
        return logins.createToken(row, login.description(), () -> verify(row, login.challenge(), params.code()));
    }

    private Identity verify(ACLAuthMethod row, OidcChallenge challenge, String code) throws MethodException {
        OidcMethod method = (OidcMethod) validators.of(row);
        try {
            return method.complete(challenge, code);
        } catch (MethodException rejected) {
            throw new RpcException(ErrorCode.PERMISSION_DENIED, DENIED + rejected.text());
        } catch (IOException failed) {
            throw new MethodException("error calling the OIDC provider: " + failed.getMessage());
        }
    }

    private static RpcException invalid(String reason) {
        return new RpcException(ErrorCode.INVALID_REQUEST, OidcMethods.INVALID_REQUEST + reason);
    }

    private static String quote(String text) {
        return GoQuote.quote(Excerpt.of(text, MAX_QUOTED_LENGTH));
    }
}
