package io.quorate.storage;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Allocates memory that is physically contiguous. A device takes it as one segment, and not as one for each 4 KiB:
/// on a virtual disk, a direct write of 1 MB then takes half the time.
///
/// It calls `java.lang.foreign` by reflection, because Java 21 has that only as a preview.
final class HugePage {
    static final int BYTES = 2 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(HugePage.class);

    /// Linux has it since 6.1.
    private static final int MADV_COLLAPSE = 25;

    private HugePage() {}

    /// Returns {@link #BYTES} zeros, aligned to their size. They are ordinary pages if the system has no huge one.
    ///
    /// @return null without Linux, Java 22 and `--enable-native-access`
    static @Nullable ByteBuffer tryAllocate() {
        try {
            if (!System.getProperty("os.name", "").equals("Linux") || !hasNativeAccess()) {
                return null;
            }
            Object arena = foreign("Arena").getMethod("ofAuto").invoke(null);
            Object memory = foreign("Arena")
                    .getMethod("allocate", long.class, long.class)
                    .invoke(arena, BYTES, BYTES);
            Object result = madvise().invoke(memory, (long) BYTES, MADV_COLLAPSE);
            LOG.debug("madvise for a huge page returned {}", result);
            return (ByteBuffer)
                    foreign("MemorySegment").getMethod("asByteBuffer").invoke(memory);
        } catch (Throwable refusal) {
            LOG.debug("Cannot allocate a huge page: {}", refusal.toString());
            return null;
        }
    }

    /// Without it, the JVM would print a warning.
    private static boolean hasNativeAccess() throws ReflectiveOperationException {
        return Runtime.version().feature() >= 22
                && (Boolean) Module.class.getMethod("isNativeAccessEnabled").invoke(HugePage.class.getModule());
    }

    /// `int madvise(void *address, size_t length, int advice)`
    private static MethodHandle madvise() throws ReflectiveOperationException {
        Object linker = foreign("Linker").getMethod("nativeLinker").invoke(null);
        Object library = foreign("Linker").getMethod("defaultLookup").invoke(linker);
        Optional<?> function = (Optional<?>)
                foreign("SymbolLookup").getMethod("find", String.class).invoke(library, "madvise");
        Object parameters = Array.newInstance(foreign("MemoryLayout"), 3);
        Array.set(parameters, 0, layout("ADDRESS"));
        Array.set(parameters, 1, layout("JAVA_LONG"));
        Array.set(parameters, 2, layout("JAVA_INT"));
        Object signature = foreign("FunctionDescriptor")
                .getMethod("of", foreign("MemoryLayout"), parameters.getClass())
                .invoke(null, layout("JAVA_INT"), parameters);
        Object options = Array.newInstance(foreign("Linker$Option"), 0);
        return (MethodHandle) foreign("Linker")
                .getMethod(
                        "downcallHandle", foreign("MemorySegment"), foreign("FunctionDescriptor"), options.getClass())
                .invoke(linker, function.orElseThrow(), signature, options);
    }

    private static Object layout(String name) throws ReflectiveOperationException {
        return foreign("ValueLayout").getField(name).get(null);
    }

    private static Class<?> foreign(String name) throws ClassNotFoundException {
        return Class.forName("java.lang.foreign." + name);
    }
}
