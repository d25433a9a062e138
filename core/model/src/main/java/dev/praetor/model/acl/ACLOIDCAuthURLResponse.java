package dev.praetor.model.acl;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/** The identity provider's URL at which the user signs in. */
@GoStruct("ACLOIDCAuthURLResponse")
public record ACLOIDCAuthURLResponse(@Key("AuthURL") String authUrl) {}
