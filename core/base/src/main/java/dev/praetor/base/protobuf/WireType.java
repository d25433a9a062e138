package dev.praetor.base.protobuf;

/** The wire types of the protobuf encoding. */
public final class WireType {

    public static final int VARINT = 0;
    public static final int FIXED64 = 1;
    public static final int LENGTH = 2;
    static final int START_GROUP = 3;
    static final int END_GROUP = 4;
    public static final int FIXED32 = 5;

    private WireType() {}
}
