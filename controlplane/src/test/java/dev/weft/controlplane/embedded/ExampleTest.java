package dev.weft.controlplane.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The project in examples/membership, which is no module of this build. */
class ExampleTest {
    private static final Path EXAMPLE = Path.of("../examples/membership");

    /** What an embedding program gets: no optional library, and none of the tests. */
    private static final Pattern EMBEDDED = Pattern.compile(
            "(controlplane/target/classes|/(bcprov|sqlite-jdbc|slf4j-api|jspecify|jackson-core|jackson-dataformat-cbor)-[^/]*)$");

    @Test
    void exampleNamesThisVersion() throws IOException {
        String version = Files.readString(Path.of("../pom.xml")).split("</?version>", -1)[1];

        assertThat(EXAMPLE.resolve("pom.xml")).content().contains("<weft.version>" + version + "<");
    }

    @Test
    @Tag("slow")
    void threeProcessesJoinFailReturnAndLeave(@TempDir Path classes) throws Exception {
        String path = Pattern.compile(File.pathSeparator)
                .splitAsStream(System.getProperty("java.class.path"))
                .filter(EMBEDDED.asPredicate())
                .collect(Collectors.joining(File.pathSeparator, classes + File.pathSeparator, ""));
        String source = EXAMPLE.resolve("src/main/java/example/Presence.java").toString();
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-Xlint:all,-path", "-Werror", "-cp", path, "-d", classes + "", source))
                .isZero();

        ProcessBuilder builder = new ProcessBuilder(EXAMPLE + "/demo", "-cp", path, "example.Presence");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process demo = builder.redirectErrorStream(true).start();
        String said = new String(demo.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(demo.waitFor()).as(said).isZero();
        assertThat(said)
                .containsSubsequence(
                        "member-joined carol",
                        "members: ann dead, bob ",
                        "member-recovered ann",
                        "member-left carol",
                        "members: ann alive\n");
    }
}
