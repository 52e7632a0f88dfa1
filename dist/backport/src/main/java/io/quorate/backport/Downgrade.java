package io.quorate.backport;

import static java.lang.constant.ConstantDescs.CD_Object;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassSignature;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Superclass;
import java.lang.classfile.attribute.PermittedSubclassesAttribute;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;

/// Rewrites one class of Java 21 for an older Java. It leaves what it does not know to [Java11Library#check].
final class Downgrade implements ClassTransform {
    private final ClassModel original;
    private final int version;
    private final boolean beforeRecords;
    private final List<InvokeDynamicInstruction> replaced = new ArrayList<>();

    Downgrade(ClassModel original, int version) {
        this.original = original;
        this.version = version;
        this.beforeRecords = version < ClassFile.JAVA_17_VERSION;
    }

    @Override
    public void accept(ClassBuilder type, ClassElement element) {
        switch (element) {
            case ClassFileVersion _ -> type.withVersion(version, 0);
            case RecordAttribute _, PermittedSubclassesAttribute _ when beforeRecords -> {}
            case Superclass parent -> type.withSuperclass(substitute(parent.superclassEntry()));
            case SignatureAttribute generic
            when beforeRecords ->
                type.with(SignatureAttribute.of(ClassSignature.parseFrom(
                        generic.signature().stringValue().replace("Ljava/lang/Record;", "Ljava/lang/Object;"))));
            case MethodModel method -> type.transformMethod(method, MethodTransform.transformingCode(this::rewrite));
            default -> type.with(element);
        }
    }

    private void rewrite(CodeBuilder code, CodeElement element) {
        switch (element) {
            case NewObjectInstruction creation -> code.new_(substitute(creation.className()));
            case InvokeInstruction call ->
                code.invoke(
                        call.opcode(),
                        substitute(call.owner()),
                        call.name().stringValue(),
                        call.typeSymbol(),
                        call.isInterface());
            case InvokeDynamicInstruction site
            when CallSites.canWrite(site) -> {
                boolean inInterface = original.flags().has(AccessFlag.INTERFACE);
                code.invokestatic(
                        original.thisClass().asSymbol(), methodName(replaced.size()), site.typeSymbol(), inInterface);
                replaced.add(site);
            }
            default -> code.with(element);
        }
    }

    @Override
    public void atEnd(ClassBuilder type) {
        int flags = ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;
        for (int i = 0; i < replaced.size(); i++) {
            InvokeDynamicInstruction site = replaced.get(i);
            type.withMethodBody(methodName(i), site.typeSymbol(), flags, code -> CallSites.write(site, code));
        }
    }

    private static String methodName(int index) {
        return "backport$" + index;
    }

    private ClassDesc substitute(ClassEntry type) {
        return switch (type.asInternalName()) {
            case "java/lang/MatchException" -> ClassDesc.of("java.lang.IllegalStateException");
            case "java/lang/Record" -> beforeRecords ? CD_Object : type.asSymbol();
            default -> type.asSymbol();
        };
    }
}
