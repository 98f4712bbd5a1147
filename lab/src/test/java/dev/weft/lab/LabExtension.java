package dev.weft.lab;

import java.lang.reflect.Field;
import java.util.Locale;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Builds and removes the lab of {@link WithLab}. */
final class LabExtension implements BeforeAllCallback, AfterAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) throws IllegalAccessException {
        Class<?> tests = context.getRequiredTestClass();
        WithLab wanted = tests.getAnnotation(WithLab.class);
        Lab lab = LabUp.run(TestLabs.folder(name(tests)), wanted.nodes(), wanted.chats(), line -> {});
        for (Field field : tests.getDeclaredFields()) {
            if (field.isAnnotationPresent(FromLab.class)) {
                field.setAccessible(true);
                field.set(null, field.getType() == Mesh.class ? new Mesh(lab) : lab);
            }
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        LabDown.run(TestLabs.folder(name(context.getRequiredTestClass())));
    }

    private static String name(Class<?> tests) {
        return tests.getSimpleName().replace("LabTest", "").toLowerCase(Locale.ROOT);
    }
}
