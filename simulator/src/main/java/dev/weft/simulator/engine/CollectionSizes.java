package dev.weft.simulator.engine;

import dev.weft.controlplane.feed.Entry;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reports the size of every map, list and queue reachable from an object through Weft's classes. Uses reflection, so
 * new collections are covered automatically.
 */
public final class CollectionSizes {
    private static final Map<Class<?>, List<Field>> FIELDS = new ConcurrentHashMap<>();

    private final Predicate<Object> isExempt;
    private final ObjIntConsumer<String> seen;
    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    private CollectionSizes(Predicate<Object> isExempt, ObjIntConsumer<String> seen) {
        this.isExempt = isExempt;
        this.seen = seen;
    }

    /**
     * Walks the object graph once.
     *
     * @param isExempt the objects that are not inspected
     * @param seen receives the name and size of each collection
     */
    public static void visit(Object object, Predicate<Object> isExempt, ObjIntConsumer<String> seen) {
        new CollectionSizes(isExempt, seen).visit(object, object.getClass().getSimpleName());
    }

    private void visit(@Nullable Object object, String name) {
        if (object == null || isExempt.test(object)) {
            return;
        }
        if (object instanceof Map<?, ?> map) {
            seen.accept(name, map.size());
            map.values().forEach(value -> visit(value, name));
        } else if (object instanceof Collection<?> collection) {
            seen.accept(name, collection.size());
            collection.forEach(value -> visit(value, name));
        } else if (isInspected(object.getClass()) && visited.add(object)) {
            for (Field field : FIELDS.computeIfAbsent(object.getClass(), CollectionSizes::fieldsOf)) {
                visit(valueOf(field, object), field.getName());
            }
        }
    }

    private boolean isInspected(Class<?> type) {
        return type.getName().startsWith("dev.weft.") && !type.isEnum() && type != Entry.class;
    }

    private static List<Field> fieldsOf(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
            for (Field field : at.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
                    field.setAccessible(true);
                    fields.add(field);
                }
            }
        }
        return fields;
    }

    private static @Nullable Object valueOf(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }
}
