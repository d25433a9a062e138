package dev.praetor.codec;

import java.util.stream.Collectors;

/** Generates the codec of a record. */
final class CodecSource {

    private CodecSource() {}

    static String of(GoStructModel struct) {
        String codec = struct.name() + "Codec";
        Source source = new Source();
        source.line("/** The JSON and msgpack codec for {@link " + struct.name() + "}. */");
        source.line("@javax.annotation.processing.Generated(\"dev.praetor.codec.CodecProcessor\")");
        source.open("public final class " + codec + " implements " + TypeNames.WIRE + ".Codec<" + struct.name() + ">");
        source.line("");
        source.line("public static final " + codec + " INSTANCE = new " + codec + "();")
                .line("");
        source.line("/** The zero value. */");
        source.line("public static final " + struct.name() + " ZERO = new " + struct.name() + "("
                + struct.components().stream().map(Component::zero).collect(Collectors.joining(", ")) + ");");
        source.line("");
        JsonSource json = new JsonSource(source, struct);
        MsgpackSource msgpack = new MsgpackSource(source, struct);
        json.emitConstants();
        msgpack.emitConstants();
        source.line("private " + codec + "() {}").line("");
        source.line("@Override");
        source.open("public " + struct.name() + " zero()")
                .line("return ZERO;")
                .close()
                .line("");
        source.line("@Override");
        source.open("public String goType()")
                .line("return " + Source.quoted(struct.goType()) + ";")
                .close()
                .line("");
        json.emitWriter();
        json.emitReader();
        msgpack.emitWriter();
        msgpack.emitReader();
        source.close();
        return new Imports(struct.packageName(), struct.name(), codec).apply(source.toString());
    }
}
