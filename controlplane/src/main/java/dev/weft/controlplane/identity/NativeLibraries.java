package dev.weft.controlplane.identity;

import com.sun.jna.Native;

/** Binds the native methods of a class to a C library of this machine. */
public final class NativeLibraries {
    static {
        // JNA unpacks its library; by itself it would do so in the home folder, which a service does not have.
        if (System.getProperty("jna.tmpdir") == null) {
            System.setProperty("jna.tmpdir", System.getProperty("java.io.tmpdir", "/tmp"));
        }
        // It would also run ldconfig to learn where libraries are; the system's loader knows that.
        if (System.getProperty("jna.platform.library.path") == null) {
            System.setProperty("jna.platform.library.path", "");
        }
    }

    private NativeLibraries() {}

    /** @throws LinkageError when the library, one of its functions, or JNA's own library cannot be loaded */
    public static void bind(Class<?> methods, String library) {
        Native.register(methods, library);
    }
}
