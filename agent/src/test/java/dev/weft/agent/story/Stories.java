package dev.weft.agent.story;

import dev.weft.agent.testing.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives each test of a class a new world. One whose parameter is a {@link Stage} can also be played in a lab; one that
 * asks for a {@link WorldStage} cannot. {@code -Dstory.seed} chooses the seed.
 */
@Tag("slow")
@ExtendWith(Stories.Worlds.class)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Stories {
    /** JUnit closes what is stored after the test, the last first. */
    final class Worlds implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
            return Stage.class.isAssignableFrom(parameter.getParameter().getType());
        }

        @Override
        public Stage resolveParameter(ParameterContext parameter, ExtensionContext test) {
            long seed = Long.getLong("story.seed", 1);
            System.out.println(test.getDisplayName() + ": seed " + seed);
            ExtensionContext.Store store = test.getStore(ExtensionContext.Namespace.create(Worlds.class));
            try {
                Path folder = Files.createTempDirectory("story");
                store.put("folder", (AutoCloseable) () -> Folders.delete(folder));
                Stage stage = new WorldStage(folder, seed);
                store.put("stage", stage);
                return stage;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
