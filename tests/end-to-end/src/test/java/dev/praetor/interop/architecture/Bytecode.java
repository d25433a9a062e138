package dev.praetor.interop.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads constants and the order of calls from a class file, because ArchUnit's model has neither. */
final class Bytecode {

    private static final Predicate<Instruction> KEEPS_VALUE = calls(
                    "valueOf", "requireNonNull", "requireNonNullElse", "toLowerCase", "strip")
            .or(each -> each.opcode() == Opcode.GETSTATIC
                    || each.opcode() == Opcode.GETFIELD
                    || each.opcode() == Opcode.GOTO);

    private Bytecode() {}

    static boolean hasConstant(JavaClass type, String value) {
        return instructions(type)
                .anyMatch(each -> each instanceof ConstantInstruction load && value.equals(load.constantValue()));
    }

    /** Returns whether the class calls a method with a matching constant as the last argument. */
    static boolean passes(JavaClass type, Predicate<Object> constant, String... methods) {
        return hasPair(
                instructions(type),
                first -> first instanceof ConstantInstruction load && constant.test(load.constantValue()),
                calls(methods));
    }

    /** Returns whether the class calls a method whose last argument is not a constant. */
    static boolean passesVariable(JavaClass type, String method) {
        return hasPair(instructions(type), first -> !(first instanceof ConstantInstruction), calls(method));
    }

    /** Returns whether the class has {@code first().second(lambda)}. */
    static boolean chains(JavaClass type, String first, String second) {
        return hasPair(
                instructions(type)
                        .filter(each -> !(each instanceof LoadInstruction || each instanceof InvokeDynamicInstruction)),
                calls(first),
                calls(second));
    }

    /** Returns whether the class passes the result of a left shift directly to a method. */
    static boolean passesShifted(JavaClass type, String... methods) {
        return hasPair(
                instructions(type).filter(each -> each.opcode() != Opcode.I2L),
                first -> first.opcode() == Opcode.ISHL || first.opcode() == Opcode.LSHL,
                calls(methods));
    }

    /**
     * Returns whether the result of one call reaches another, directly or through a local variable of the same method.
     * Reads the instructions in order, without following jumps.
     */
    static boolean flows(JavaClass type, Predicate<Instruction> source, Predicate<Instruction> sink) {
        return methods(type).anyMatch(code -> flows(code, source, sink));
    }

    private static boolean flows(List<Instruction> code, Predicate<Instruction> source, Predicate<Instruction> sink) {
        BitSet variables = new BitSet();
        boolean onStack = false;
        for (Instruction each : code) {
            if (onStack && sink.test(each)) {
                return true;
            }
            if (each instanceof StoreInstruction store) {
                variables.set(store.slot(), onStack);
            }
            onStack = switch (each) {
                case LoadInstruction load -> onStack || variables.get(load.slot());
                case ConstantInstruction _, TypeCheckInstruction _ -> onStack;
                default -> source.test(each) || (onStack && KEEPS_VALUE.test(each));
            };
        }
        return false;
    }

    /** Returns whether the class casts to a matching type or tests for it. Its name has slashes. */
    static boolean checksType(JavaClass type, Predicate<String> name) {
        return instructions(type)
                .anyMatch(each -> each instanceof TypeCheckInstruction check
                        && name.test(check.type().asInternalName()));
    }

    static Predicate<Instruction> calls(String... methods) {
        Set<String> names = Set.of(methods);
        return each -> each instanceof InvokeInstruction call
                && names.contains(call.name().stringValue());
    }

    private static boolean hasPair(
            Stream<Instruction> code, Predicate<Instruction> first, Predicate<Instruction> second) {
        List<Instruction> all = code.toList();
        return IntStream.range(1, all.size()).anyMatch(at -> second.test(all.get(at)) && first.test(all.get(at - 1)));
    }

    private static Stream<Instruction> instructions(JavaClass type) {
        return methods(type).flatMap(List::stream);
    }

    private static Stream<List<Instruction>> methods(JavaClass type) {
        try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            return ClassFile.of().parse(in.readAllBytes()).methods().stream()
                    .flatMap(method -> method.code().stream())
                    .map(code -> code.elementStream()
                            .filter(Instruction.class::isInstance)
                            .map(Instruction.class::cast)
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
