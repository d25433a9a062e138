package dev.praetor.codec;

/** Describes how the values of a Java type are encoded and decoded. */
sealed interface Form {

    /** Returns the Java type as written in generated code, without annotations. */
    String javaType();

    /** Returns the Go type as it appears in Go's decoding errors. */
    String goType();

    /** A value with dedicated reader and writer methods. */
    record Scalar(String javaType, String method, String goType, String zero, String codec) implements Form {}

    /** A record that mirrors a Go struct. */
    record Struct(String javaType, String codec, String goType) implements Form {}

    /** A Go slice. */
    record ListOf(Form element) implements Form {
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
    record MapOf(Form element) implements Form {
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
            case Scalar scalar -> Names.WIRE + ".Codecs." + scalar.codec();
            case Struct struct -> struct.codec() + ".INSTANCE";
            case ListOf list -> Names.WIRE + ".Codecs.list(" + list.element().codecExpression() + ")";
            case MapOf map -> Names.WIRE + ".Codecs.map(" + map.element().codecExpression() + ")";
        };
    }
}
