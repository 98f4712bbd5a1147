package dependent;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.sun.jna.Native;
import dev.weft.controlplane.Endpoint;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;
import org.sqlite.util.LibraryLoaderUtil;

/** A program for version 0.6, which had no example. It declares the library alone, and uses all that came with it. */
@NullMarked
public final class Main {
    private Main() {}

    public static void main(String[] arguments) throws Exception {
        new ObjectMapper(new CBORFactory())
                .writeValueAsBytes(List.of(Endpoint.parse("192.0.2.1:7000").port(), JsonProperty.Access.AUTO));
        LoggerFactory.getLogger(Main.class).info("{} {}", Native.POINTER_SIZE, new SHA256Digest().getDigestSize());
        for (String file : List.of(
                "Mac/aarch64/libsqlitejdbc.dylib",
                "Windows/x86_64/sqlitejdbc.dll",
                "FreeBSD/x86_64/libsqlitejdbc.so")) {
            if (!LibraryLoaderUtil.hasNativeLib("/org/sqlite/native", file)) {
                throw new IllegalStateException("SQLite lacks its native library " + file);
            }
        }
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            System.out.println("ran with " + connection.getMetaData().getDatabaseProductName());
        }
    }
}
