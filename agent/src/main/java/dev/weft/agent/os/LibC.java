package dev.weft.agent.os;

import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import org.jspecify.annotations.Nullable;

/**
 * The few C library calls that Java does not offer. Each returns -1 on failure, with the cause in {@link #errorNumber}.
 * Names and arguments follow the manual pages. The first call throws a {@link LinkageError} if the library, one of its
 * functions, or JNA's own library cannot be loaded.
 */
public final class LibC {
    static final int AF_UNIX = 1;
    public static final int AF_INET = 2;
    public static final int AF_INET6 = 10;
    public static final int AF_NETLINK = 16;
    static final int SOCK_DGRAM = 2;
    public static final int SOCK_RAW = 3;
    public static final int SOCK_CLOEXEC = 0x80000;
    static final int SOCK_NONBLOCK = 0x800;
    static final int MSG_NOSIGNAL = 0x4000;
    public static final int POLLIN = 1;
    public static final int W_OK = 2;
    static final int F_SETFD = 2;
    static final int FD_CLOEXEC = 1;
    static final int SIG_SETMASK = 2;
    static final int CLONE_FILES = 0x400;

    public static final int EPERM = 1;
    public static final int EINTR = 4;
    public static final int ENODEV = 19;
    public static final int EROFS = 30;
    public static final int ERANGE = 34;
    public static final int EOPNOTSUPP = 95;
    public static final int EAFNOSUPPORT = 97;
    public static final int ENOBUFS = 105;
    static final int ECONNREFUSED = 111;
    static final int ENOKEY = 126;

    static {
        // By default JNA unpacks its library into the home folder, which a service does not have.
        System.getProperties().putIfAbsent("jna.tmpdir", System.getProperty("java.io.tmpdir", "/tmp"));
        // JNA would also run ldconfig to locate libraries, although the system's loader can find them.
        System.getProperties().putIfAbsent("jna.platform.library.path", "");
        Native.register(LibC.class, "c");
    }

    private LibC() {}

    public static native int socket(int domain, int type, int protocol);

    public static native int bind(int socket, byte[] address, int length);

    static native int connect(int socket, byte[] address, int length);

    public static native int setsockopt(int socket, int level, int name, byte[] value, int length);

    public static native NativeLong sendto(
            int socket, byte[] data, NativeLong length, int flags, byte[] address, int addressLength);

    public static native NativeLong recv(int socket, Pointer data, NativeLong length, int flags);

    static native NativeLong read(int descriptor, byte[] data, NativeLong length);

    static native NativeLong write(int descriptor, byte[] data, NativeLong length);

    static native int eventfd(int value, int flags);

    public static native String strerror(int error);

    /** @param descriptors each a {@code struct pollfd}: fd, events, revents */
    public static native int poll(byte[] descriptors, NativeLong count, int timeoutMillis);

    static native int gethostname(byte[] name, NativeLong length);

    static native int ioctl(int descriptor, NativeLong request, byte[] argument);

    static native NativeLong getxattr(String path, String name, byte[] value, NativeLong length);

    static native int lsetxattr(String path, String name, byte[] value, NativeLong length, int flags);

    public static native int access(String path, int mode);

    public static native int geteuid();

    /** Returns the id that the calling thread had before, whether or not it succeeds. */
    static native int setfsuid(int user);

    public static native int close(int descriptor);

    static native int fcntl(int descriptor, int command, int argument);

    /** @param set a bit mask the size of {@code sigset_t} */
    static native int sigprocmask(int how, byte[] set, @Nullable Pointer before);

    static native int unshare(int flags);

    /** @param time a {@code struct timespec}: seconds, nanoseconds */
    static native int clock_gettime(int clock, byte[] time);

    /** Does not return on success. */
    static native int execvpe(String program, Pointer arguments, Pointer environment);

    /** The {@code errno} of this thread's last call. */
    public static int errorNumber() {
        return Native.getLastError();
    }
}
