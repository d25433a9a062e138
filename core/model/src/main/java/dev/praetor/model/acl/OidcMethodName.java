package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;

/** The public part of an OIDC auth method, which a sign-in page shows before the user has a token. */
@GoStruct("OidcMethodName")
public record OidcMethodName(String name, String displayName) {}
