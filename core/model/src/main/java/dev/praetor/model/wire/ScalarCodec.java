package dev.praetor.model.wire;

/** The base class of scalar codecs. */
abstract class ScalarCodec<T> implements Codec<T> {

    private final T zero;
    private final String goType;

    ScalarCodec(T zero, String goType) {
        this.zero = zero;
        this.goType = goType;
    }

    @Override
    public final T zero() {
        return zero;
    }

    @Override
    public final String goType() {
        return goType;
    }
}
