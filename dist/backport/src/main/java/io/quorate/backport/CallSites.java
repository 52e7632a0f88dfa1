package io.quorate.backport;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.util.List;

/// Writes static methods that do what the call sites of `java.lang.runtime` do: the methods of
/// records, and switches with patterns.
final class CallSites {
    private static final ClassDesc OBJECT_METHODS = ClassDesc.of("java.lang.runtime.ObjectMethods");
    private static final ClassDesc SWITCHES = ClassDesc.of("java.lang.runtime.SwitchBootstraps");
    private static final ClassDesc OBJECTS = ClassDesc.of("java.util.Objects");
    private static final MethodTypeDesc EQUALS = MethodTypeDesc.of(CD_boolean, CD_Object, CD_Object);
    private static final MethodTypeDesc CONCAT = MethodTypeDesc.of(CD_String, CD_String);

    private CallSites() {}

    /// Not for a switch that mixes patterns with constants.
    static boolean canWrite(InvokeDynamicInstruction site) {
        ClassDesc owner = site.bootstrapMethod().owner();
        return owner.equals(SWITCHES)
                ? site.bootstrapArgs().stream().allMatch(label -> label instanceof ClassDesc)
                : owner.equals(OBJECT_METHODS);
    }

    static void write(InvokeDynamicInstruction site, CodeBuilder code) {
        List<ConstantDesc> arguments = site.bootstrapArgs();
        if (site.bootstrapMethod().owner().equals(SWITCHES)) {
            writeSwitch(arguments, code);
            return;
        }
        // The record, the names of its components, and their fields.
        ClassDesc type = (ClassDesc) arguments.getFirst();
        List<DirectMethodHandleDesc> fields = arguments.stream()
                .skip(2)
                .map(DirectMethodHandleDesc.class::cast)
                .toList();
        switch (site.name().stringValue()) {
            case "equals" -> writeEquals(type, fields, code);
            case "hashCode" -> writeHashCode(fields, code);
            case "toString" -> writeToString(type, fields, code);
            default -> throw new IllegalArgumentException("unknown method of a record: " + site.name());
        }
    }

    /// `(value, first)` returns the index of the next matching label from `first` on, or -1 for null.
    private static void writeSwitch(List<ConstantDesc> labels, CodeBuilder code) {
        code.aload(0).ifThen(Opcode.IFNULL, then -> then.iconst_m1().ireturn());
        for (int i = 0; i < labels.size(); i++) {
            Label next = code.newLabel();
            code.iload(1).loadConstant(i).if_icmpgt(next).aload(0);
            code.instanceOf((ClassDesc) labels.get(i))
                    .ifeq(next)
                    .loadConstant(i)
                    .ireturn()
                    .labelBinding(next);
        }
        code.loadConstant(labels.size()).ireturn();
    }

    private static void writeEquals(ClassDesc type, List<DirectMethodHandleDesc> fields, CodeBuilder code) {
        Label different = code.newLabel();
        code.aload(1).instanceOf(type).ifeq(different);
        for (DirectMethodHandleDesc field : fields) {
            getBoxed(field, code.aload(0));
            getBoxed(field, code.aload(1).checkcast(type));
            code.invokestatic(OBJECTS, "equals", EQUALS).ifeq(different);
        }
        code.iconst_1().ireturn().labelBinding(different).iconst_0().ireturn();
    }

    private static void writeHashCode(List<DirectMethodHandleDesc> fields, CodeBuilder code) {
        code.iconst_0();
        for (DirectMethodHandleDesc field : fields) {
            getBoxed(field, code.loadConstant(31).imul().aload(0));
            code.invokestatic(OBJECTS, "hashCode", MethodTypeDesc.of(CD_int, CD_Object))
                    .iadd();
        }
        code.ireturn();
    }

    private static void writeToString(ClassDesc type, List<DirectMethodHandleDesc> fields, CodeBuilder code) {
        code.ldc(type).invokevirtual(CD_Class, "getSimpleName", MethodTypeDesc.of(CD_String));
        String separator = "[";
        for (DirectMethodHandleDesc field : fields) {
            code.ldc(separator + field.methodName() + "=").invokevirtual(CD_String, "concat", CONCAT);
            getBoxed(field, code.aload(0));
            code.invokestatic(CD_String, "valueOf", MethodTypeDesc.of(CD_String, CD_Object));
            code.invokevirtual(CD_String, "concat", CONCAT);
            separator = ", ";
        }
        code.ldc(fields.isEmpty() ? "[]" : "]")
                .invokevirtual(CD_String, "concat", CONCAT)
                .areturn();
    }

    /// Records compare, hash and print primitives as their wrappers do, also NaN and -0.0.
    private static void getBoxed(DirectMethodHandleDesc field, CodeBuilder code) {
        ClassDesc type = field.invocationType().returnType();
        code.getfield(field.owner(), field.methodName(), type);
        if (type.isPrimitive()) {
            Class<?> primitive = Class.forPrimitiveName(type.displayName());
            ClassDesc wrapper = ClassDesc.of(
                    MethodType.methodType(primitive).wrap().returnType().getName());
            code.invokestatic(wrapper, "valueOf", MethodTypeDesc.of(wrapper, type));
        }
    }
}
