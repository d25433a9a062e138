package dev.praetor.codec;

/** Generates the selectors that filter expressions can use on a record. */
final class SelectorsSource {

    private SelectorsSource() {}

    static String of(GoStructModel struct) {
        String selectors = struct.name() + "Selectors";
        String type = TypeNames.FILTER + ".Selectors<" + struct.name() + ">";
        Source source = new Source();
        source.line("/** The fields of {@link " + struct.name() + "} that filter expressions can select. */");
        source.line("@javax.annotation.processing.Generated(\"dev.praetor.codec.CodecProcessor\")");
        source.open("public final class " + selectors).line("");
        source.line("public static final " + type + " ALL = " + TypeNames.FILTER + ".Selectors.of(" + selectors
                        + "::add);")
                .line("");
        source.line("private " + selectors + "() {}").line("");
        source.open(
                "private static void add(" + TypeNames.FILTER + ".Selectors.Builder<" + struct.name() + "> fields)");
        for (Component component : struct.components()) {
            Field field = component.field();
            if (field != null && field.filterable()) {
                source.line("fields.add(" + Source.quoted(field.goName()) + ", " + shape(field.wireType()) + ", "
                        + struct.name() + "::" + component.name() + ");");
            }
        }
        source.close().close();
        return new Imports(struct.packageName(), struct.name(), selectors).apply(source.toString());
    }

    private static String shape(WireType wireType) {
        String shapes = TypeNames.FILTER + ".Shapes.";
        return switch (wireType) {
            case WireType.Struct struct -> struct.javaType() + "Selectors.ALL";
            case WireType.ListOf list -> shapes + "list(" + shape(list.element()) + ")";
            case WireType.MapOf map -> shapes + "map(" + shape(map.element()) + ")";
            case WireType.Scalar scalar ->
                shapes
                        + switch (scalar.codec()) {
                            case "STRING" -> "TEXT";
                            case "BOOL", "INT", "INT64", "UINT64" -> scalar.codec();
                            default ->
                                throw new IllegalArgumentException("filter expressions cannot select a "
                                        + scalar.goType() + ": mark it @NotFilterable");
                        };
        };
    }
}
