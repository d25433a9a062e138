package dev.praetor.model.connect;

import dev.praetor.model.wire.GoStruct;

/** The log command that gives a batch of leaf certificates its index. */
@GoStruct("CALeafRequest")
public record CALeafRequest(String op) {

    public static final CALeafRequest INCREMENT_INDEX = new CALeafRequest("increment-index");
}
