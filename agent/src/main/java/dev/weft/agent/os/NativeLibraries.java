package dev.weft.agent.os;

import com.sun.jna.Native;

/** Binds the native methods of a class to a C library of this machine. */
final class NativeLibraries {
    static {
        // By default JNA unpacks its library into the home folder, which a service does not have.
        if (System.getProperty("jna.tmpdir") == null) {
            System.setProperty("jna.tmpdir", System.getProperty("java.io.tmpdir", "/tmp"));
        }
        // JNA would also run ldconfig to locate libraries, although the system's loader can find them.
        if (System.getProperty("jna.platform.library.path") == null) {
            System.setProperty("jna.platform.library.path", "");
        }
    }

    private NativeLibraries() {}

    /** @throws LinkageError when the library, one of its functions, or JNA's own library cannot be loaded */
    static void bind(Class<?> methods, String library) {
        Native.register(methods, library);
    }
}
