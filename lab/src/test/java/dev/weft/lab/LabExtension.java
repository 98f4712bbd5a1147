package dev.weft.lab;

import java.lang.reflect.Field;
import java.util.Locale;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Builds the lab of {@link WithLab}. JUnit closes it with the store of the class. */
final class LabExtension implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) throws IllegalAccessException {
        Class<?> tests = context.getRequiredTestClass();
        WithLab wanted = tests.getAnnotation(WithLab.class);
        String name = tests.getSimpleName().replace("LabTest", "").toLowerCase(Locale.ROOT);
        TestLab made = new TestLab(name, wanted.nodes(), wanted.start());
        context.getStore(ExtensionContext.Namespace.create(LabExtension.class)).put(tests, made);
        for (Field field : tests.getDeclaredFields()) {
            if (field.isAnnotationPresent(FromLab.class)) {
                field.setAccessible(true);
                field.set(null, field.getType() == Mesh.class ? made.mesh : made.lab);
            }
        }
    }
}
