package dev.praetor.codec;

/** Describes how the values of a Java type are encoded and decoded. */
sealed interface WireType {

    /** Returns the Java type as written in generated code, without annotations. */
    String javaType();

    /** Returns the Go type as it appears in Go's decoding errors. */
    String goType();

    /** A value with dedicated reader and writer methods. */
    record Scalar(String javaType, String method, String goType, String zero, String codec) implements WireType {}

    /** A record that mirrors a Go struct. */
    record Struct(String javaType, String codec, String goType) implements WireType {}

    /** A Go slice. */
    record ListOf(WireType element) implements WireType {
        @Override
        public String javaType() {
            return "java.util.List<" + element.javaType() + ">";
        }

        @Override
        public String goType() {
            return "[]" + element.goType();
        }
    }

    /** A Go map with string keys. */
    record MapOf(WireType element) implements WireType {
        @Override
        public String javaType() {
            return "java.util.Map<java.lang.String, " + element.javaType() + ">";
        }

        @Override
        public String goType() {
            return "map[string]" + element.goType();
        }
    }

    /** Returns the expression for this type's codec. */
    default String codecExpression() {
        return switch (this) {
            case Scalar scalar -> TypeNames.WIRE + ".Codecs." + scalar.codec();
            case Struct struct -> struct.codec() + ".INSTANCE";
            case ListOf list ->
                TypeNames.WIRE + ".Codecs.list(" + list.element().codecExpression() + ")";
            case MapOf map -> TypeNames.WIRE + ".Codecs.map(" + map.element().codecExpression() + ")";
        };
    }
}
