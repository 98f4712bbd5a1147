package dev.weft.controlplane;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the signatures of a public type that compiled code depends on, one per line. */
final class PublicType {
    /** The prefix for methods that implementers must provide. */
    static final String TO_IMPLEMENT = "to implement: ";

    /** Modifiers that are irrelevant to callers. */
    private static final Pattern MODIFIERS = Pattern.compile("\\b(abstract|default|final|synchronized|native) ");

    private PublicType() {}

    static SortedSet<String> lines(Class<?> type) {
        SortedSet<String> lines = new TreeSet<>();
        Deque<Class<?>> above = new ArrayDeque<>(supertypes(type).toList());
        while (!above.isEmpty()) {
            Class<?> next = above.remove();
            lines.add(type.getName() + " is a " + next.getName());
            if (!isOfJava(next)) {
                above.addAll(supertypes(next).toList());
            }
        }
        for (Method method : type.getMethods()) {
            String line = line(type, method, method.toGenericString());
            if (Modifier.isAbstract(method.getModifiers())) {
                lines.add(TO_IMPLEMENT + line);
            }
            if (!isOfJava(method.getDeclaringClass()) && !method.isSynthetic()) {
                lines.add(line);
            }
        }
        Arrays.stream(type.getConstructors()).forEach(maker -> lines.add(line(type, maker, maker.toGenericString())));
        for (Field field : type.getFields()) {
            lines.add(line(type, field, field.toGenericString()));
        }
        return lines;
    }

    private static boolean isOfJava(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        Stream<Class<?>> interfaces = Arrays.stream(type.getInterfaces());
        return type.getSuperclass() == null ? interfaces : Stream.concat(Stream.of(type.getSuperclass()), interfaces);
    }

    /** Formats a member as Java does, but lists inherited methods under the name of {@code type}. */
    private static String line(Class<?> type, Member member, String text) {
        String own = MODIFIERS.matcher(text).replaceAll("");
        return own.replace(
                " " + member.getDeclaringClass().getTypeName() + "." + member.getName() + "(",
                " " + type.getTypeName() + "." + member.getName() + "(");
    }
}
