package io.quorate.simulation.mutation;

import io.quorate.simulation.report.Run;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.Instruction;
import java.lang.constant.ConstantDescs;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.UnmodifiableClassException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import net.bytebuddy.agent.ByteBuddyAgent;

/// Runs seeds on a product with mutated classes, until it is closed. Only one may be open in a JVM.
///
/// Where possible, the loaded classes are redefined: all other code then stays compiled, and compiling it takes longer
/// than most searches. A mutation that changes more than the bodies of methods gets a {@link MutantLoader}.
///
/// @param originals the classes to restore
record Mutant(LongFunction<Run> runs, Map<String, byte[]> originals) implements AutoCloseable {
    /// @param classes the mutated bytecode by class name
    /// @param unchanged the same sources without the mutation, from the same compiler
    /// @param needs see {@link Mutation#needs}
    static Mutant of(Map<String, byte[]> classes, Map<String, byte[]> unchanged, Set<String> needs) throws IOException {
        Map<String, byte[]> changed = new HashMap<>();
        Map<String, byte[]> originals = new HashMap<>();
        for (Map.Entry<String, byte[]> entry : classes.entrySet()) {
            byte[] before = unchanged.get(entry.getKey());
            if (Arrays.equals(before, entry.getValue())) {
                continue;
            }
            try (InputStream file = Mutant.class.getResourceAsStream("/" + MutantLoader.fileOf(entry.getKey()))) {
                if (file == null || before == null || !canRedefine(before, entry.getValue())) {
                    return inItsOwnLoader(classes, needs);
                }
                changed.put(entry.getKey(), entry.getValue());
                originals.put(entry.getKey(), file.readAllBytes());
            }
        }
        try {
            redefine(changed);
            return new Mutant(new SeedRun(needs), originals);
        } catch (UnsupportedOperationException _) {
            return inItsOwnLoader(classes, needs); // a method, a lambda or a field has changed
        }
    }

    /// A redefined class is not initialized again, and the JVM may refuse to redefine a record a second time.
    private static boolean canRedefine(byte[] before, byte[] after) {
        ClassModel original = ClassFile.of().parse(before);
        return original.findAttribute(Attributes.record()).isEmpty()
                && initializer(original).equals(initializer(ClassFile.of().parse(after)));
    }

    private static List<String> initializer(ClassModel model) {
        return model.methods().stream()
                .filter(method -> method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME))
                .flatMap(method -> method.code().orElseThrow().elementStream())
                .filter(Instruction.class::isInstance)
                .map(Object::toString)
                .toList();
    }

    @SuppressWarnings("unchecked")
    private static Mutant inItsOwnLoader(Map<String, byte[]> classes, Set<String> needs) {
        try {
            Object runs = new MutantLoader(Mutant.class.getClassLoader(), classes)
                    .loadClass(SeedRun.class.getName())
                    .getConstructor(Set.class)
                    .newInstance(needs);
            return new Mutant((LongFunction<Run>) runs, Map.of());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the mutant of " + classes.keySet(), e);
        }
    }

    /// Replaces all of the classes, or none.
    private static void redefine(Map<String, byte[]> classes) {
        try {
            ClassDefinition[] definitions = new ClassDefinition[classes.size()];
            int next = 0;
            for (Map.Entry<String, byte[]> entry : classes.entrySet()) {
                // Initializes the class, so that no static field keeps a result of mutated code.
                definitions[next++] = new ClassDefinition(Class.forName(entry.getKey()), entry.getValue());
            }
            ByteBuddyAgent.install().redefineClasses(definitions);
        } catch (ClassNotFoundException | UnmodifiableClassException e) {
            throw new IllegalStateException("cannot redefine " + classes.keySet(), e);
        }
    }

    @Override
    public void close() {
        redefine(originals);
    }
}
