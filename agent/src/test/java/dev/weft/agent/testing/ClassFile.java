package dev.weft.agent.testing;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Lets a compiled class use a stand-in for another (JVMS 17, section 4.4). Names have slashes. */
public final class ClassFile {
    private static final int TEXT = 1;
    private static final int CLASS = 7;
    private static final int METHOD = 10;
    private static final char NEW = 0xbb;
    private static final char DUP = 0x59;

    // In all three, a character holds one byte.
    private final String header;
    private final List<String> constants = new ArrayList<>(List.of(""));
    private String rest;

    public ClassFile(byte[] bytes) {
        String file = new String(bytes, StandardCharsets.ISO_8859_1);
        header = file.substring(0, 8);
        int at = 10;
        while (constants.size() < number(file, 8)) {
            int tag = file.charAt(at);
            int length = switch (tag) {
                case TEXT -> 3 + number(file, at + 1);
                case CLASS, 8, 16, 19, 20 -> 3;
                case 15 -> 4;
                case 5, 6 -> 9;
                default -> 5;
            };
            constants.add(file.substring(at, at + length));
            if (tag == 5 || tag == 6) {
                // A long or a double takes two places.
                constants.add("");
            }
            at += length;
        }
        rest = file.substring(at);
    }

    /** Replaces a type wherever it is named. */
    public ClassFile replace(String real, String standIn) {
        constants.set(indexOf(text(real)), text(standIn));
        constants.replaceAll(constant -> has(TEXT, constant)
                ? text(constant.substring(3).replace("L" + real + ";", "L" + standIn + ";"))
                : constant);
        return this;
    }

    /** Makes instances of a subclass wherever the type's constructors or these static methods are called. */
    public ClassFile construct(String real, String subclass, String... factories) {
        String from = bytes(indexOf((char) CLASS + bytes(indexOf(text(real)))));
        constants.add(text(subclass));
        constants.add((char) CLASS + bytes(constants.size() - 1));
        String to = bytes(constants.size() - 1);
        constants.replaceAll(constant -> {
            if (!constant.startsWith((char) METHOD + from)) {
                return constant;
            }
            String name =
                    constants.get(number(constants.get(number(constant, 3)), 1)).substring(3);
            return name.equals("<init>") || List.of(factories).contains(name)
                    ? (char) METHOD + to + constant.substring(3)
                    : constant;
        });
        rest = rest.replace(NEW + from + DUP, NEW + to + DUP);
        return this;
    }

    public byte[] toBytes() {
        return (header + bytes(constants.size()) + String.join("", constants) + rest)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private int indexOf(String constant) {
        if (!constants.contains(constant)) {
            throw new AssertionError("the class no longer uses " + constant.substring(3));
        }
        return constants.indexOf(constant);
    }

    private static boolean has(int tag, String constant) {
        return !constant.isEmpty() && constant.charAt(0) == tag;
    }

    private static String text(String text) {
        return (char) TEXT + bytes(text.length()) + text;
    }

    private static String bytes(int number) {
        return new String(new char[] {(char) (number >> 8), (char) (number & 0xff)});
    }

    private static int number(String bytes, int at) {
        return (bytes.charAt(at) << 8) | bytes.charAt(at + 1);
    }
}
