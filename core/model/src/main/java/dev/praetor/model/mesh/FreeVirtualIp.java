package dev.praetor.model.mesh;

import dev.praetor.base.Bytes;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;

/**
 * The allocator's state.
 *
 * @param isCounter whether the offset is the highest ever allocated; otherwise it was released and can be reused
 */
@GoStruct("FreeVirtualIP")
public record FreeVirtualIp(@Key("IP") Bytes offset, boolean isCounter) {}
