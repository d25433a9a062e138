package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import dev.praetor.base.http.WebClient;
import dev.praetor.base.time.Clock;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@code oidc} auth method: the authorization code flow of OpenID Connect Core 1.0, section 3.1. Thread-safe. */
public final class OidcMethod implements AuthMethod {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    private final OidcSettings settings;
    private final IssuerCheck issuer;
    private final OidcProvider provider;
    private final ClaimMapping mapping;
    private final Clock clock;

    private OidcMethod(OidcSettings settings, IssuerCheck issuer, OidcProvider provider, Clock clock) {
        this.settings = settings;
        this.issuer = issuer;
        this.provider = provider;
        this.mapping = new ClaimMapping(settings.jwt().values(), settings.jwt().lists());
        this.clock = clock;
    }

    /** Blocks while fetching the provider's discovery document. */
    static OidcMethod of(Map<String, @Nullable Object> config, MethodTools tools) throws MethodException {
        OidcSettings settings = OidcSettings.of(config);
        WebClient client = tools.client(settings.jwt().trusted());
        try {
            IssuerCheck issuer = IssuerCheck.of(settings.jwt(), new KeyDocuments(client), tools.clock());
            return new OidcMethod(
                    settings, issuer, new OidcProvider(settings, issuer.discovery(), client), tools.clock());
        } catch (MethodException e) {
            throw new MethodException("error checking OIDCDiscoveryURL: " + e.text());
        }
    }

    /** Always fails: an ID token alone does not prove that its bearer is the user who signed in. */
    @Override
    public Identity login(String bearerToken) throws MethodException {
        throw new MethodException(
                "an auth method of type \"oidc\" accepts no bearer token; use \"praetor login -type=oidc\"");
    }

    @Override
    public Identity emptyIdentity() {
        return mapping.emptyIdentity();
    }

    public boolean allowsRedirectTo(String uri) {
        return settings.redirectUris().contains(uri);
    }

    /** Returns the URL at which the user signs in. */
    public String authUrl(OidcChallenge challenge) {
        return provider.authUrl(challenge);
    }

    /**
     * Redeems an authorization code and verifies the ID token. Blocks.
     *
     * @throws MethodException if the code or the ID token is rejected
     * @throws IOException if the provider is unreachable or fails
     */
    public Identity complete(OidcChallenge challenge, String code) throws MethodException, IOException {
        OidcProvider.Tokens tokens = provider.redeem(challenge, code);
        Claims verified = issuer.verify(tokens.idToken(), clock.wallMillis());
        checkRecipient(verified, challenge);
        if (!(verified.all().get("sub") instanceof String subject) || subject.isEmpty()) {
            throw new MethodException("the ID token has no sub claim");
        }
        Map<String, @Nullable Object> claims = new TreeMap<>(provider.userInfo(tokens.accessToken(), issuer));
        if (!claims.isEmpty() && !subject.equals(claims.get("sub"))) {
            throw new MethodException("the UserInfo response and the ID token have different subjects");
        }
        claims.putAll(verified.all());
        claims.remove("nonce");
        if (settings.verbose()) {
            LOG.atDebug().addKeyValue("claims", claims).log("received OIDC claims");
        }
        return mapping.identity(new Claims(
                claims,
                verified.issuer(),
                verified.audience(),
                verified.issuedAt(),
                verified.notBefore(),
                verified.expiry()));
    }

    /** Checks that the ID token was issued for this client and this login. */
    private void checkRecipient(Claims claims, OidcChallenge challenge) throws MethodException {
        Object party = claims.all().get("azp");
        if (!claims.audience().contains(settings.clientId()) || (party != null && !party.equals(settings.clientId()))) {
            throw new MethodException(
                    "the ID token's audience is not the client " + GoQuote.quote(settings.clientId()));
        }
        if (!challenge.nonce().equals(claims.all().get("nonce"))) {
            throw new MethodException("the ID token's nonce does not match this login");
        }
    }
}
