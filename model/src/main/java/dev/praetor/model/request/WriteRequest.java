package dev.praetor.model.request;

import dev.praetor.model.wire.CallerToken;
import dev.praetor.model.wire.GoStruct;

/** The common part of every write: the caller's token. */
@GoStruct("WriteRequest")
public record WriteRequest(@CallerToken String token) {

    /** Omits the token. */
    @Override
    public String toString() {
        return "WriteRequest[]";
    }
}
