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
import java.lang.classfile.Opcode;
import java.lang.classfile.Superclass;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.PermittedSubclassesAttribute;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Rewrites one class of Java 21 for an older Java. It leaves what it does not know to [Java11Library#check].
final class Downgrade implements ClassTransform {
    private final ClassModel original;
    private final int version;
    private final boolean beforeRecords;
    private final List<Consumer<ClassBuilder>> additions = new ArrayList<>();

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
            when CallSites.canWrite(site) ->
                invoke(addMethod(site.typeSymbol(), body -> CallSites.write(site, body)), code);
            case InvokeDynamicInstruction site when refersToNestmate(site) -> code.invokedynamic(bridged(site));
            default -> code.with(element);
        }
    }

    private boolean refersToNestmate(InvokeDynamicInstruction site) {
        ClassDesc self = original.thisClass().asSymbol();
        return site.bootstrapMethod().owner().equals(ClassDesc.of("java.lang.invoke.LambdaMetafactory"))
                && site.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target
                && !target.owner().equals(self)
                && outermost(target.owner()).equals(outermost(self));
    }

    private static String outermost(ClassDesc type) {
        return type.descriptorString().replaceFirst("[$;].*", "");
    }

    /// Before Java 15, a method reference reaches only the private members of its own class.
    private DynamicCallSiteDesc bridged(InvokeDynamicInstruction site) {
        ConstantDesc[] arguments = site.bootstrapArgs().toArray(ConstantDesc[]::new);
        var target = (DirectMethodHandleDesc) arguments[1];
        MethodTypeDesc captured = site.typeSymbol();
        MethodTypeDesc bridge = captured.parameterCount() == 0
                ? target.invocationType()
                : target.invocationType().changeParameterType(0, captured.parameterType(0));
        arguments[1] = addMethod(bridge, code -> {
            if (target.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR) {
                code.new_(target.owner()).dup();
            }
            for (int i = 0; i < bridge.parameterCount(); i++) {
                code.loadLocal(TypeKind.from(bridge.parameterType(i)), code.parameterSlot(i));
            }
            invoke(target, code);
            code.return_(TypeKind.from(bridge.returnType()));
        });
        return DynamicCallSiteDesc.of(site.bootstrapMethod(), site.name().stringValue(), captured, arguments);
    }

    private static void invoke(DirectMethodHandleDesc method, CodeBuilder code) {
        Opcode opcode = switch (method.kind()) {
            case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
            case CONSTRUCTOR -> Opcode.INVOKESPECIAL;
            default -> method.isOwnerInterface() ? Opcode.INVOKEINTERFACE : Opcode.INVOKEVIRTUAL;
        };
        MethodTypeDesc type = MethodTypeDesc.ofDescriptor(method.lookupDescriptor());
        code.invoke(opcode, method.owner(), method.methodName(), type, method.isOwnerInterface());
    }

    private DirectMethodHandleDesc addMethod(MethodTypeDesc descriptor, Consumer<CodeBuilder> body) {
        String name = "backport$" + additions.size();
        int flags = ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;
        additions.add(type -> type.withMethodBody(name, descriptor, flags, body));
        var kind = original.flags().has(AccessFlag.INTERFACE)
                ? DirectMethodHandleDesc.Kind.INTERFACE_STATIC
                : DirectMethodHandleDesc.Kind.STATIC;
        return MethodHandleDesc.ofMethod(kind, original.thisClass().asSymbol(), name, descriptor);
    }

    @Override
    public void atEnd(ClassBuilder type) {
        additions.forEach(addition -> addition.accept(type));
    }

    private ClassDesc substitute(ClassEntry type) {
        return switch (type.asInternalName()) {
            case "java/lang/MatchException" -> ClassDesc.of("java.lang.IllegalStateException");
            case "java/lang/Record" -> beforeRecords ? CD_Object : type.asSymbol();
            default -> type.asSymbol();
        };
    }
}
