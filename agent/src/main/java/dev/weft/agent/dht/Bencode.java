package dev.weft.agent.dht;

import dev.weft.controlplane.encoding.MalformedException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** BitTorrent's encoding. Its values are read as {@code byte[]}, {@code Long}, {@code List} and {@code Map}. */
final class Bencode {
    private static final int MAX_DEPTH = 8;
    private static final int MAX_NUMBER_LENGTH = 20;

    private final byte[] input;
    private int position;

    private Bencode(byte[] input) {
        this.input = input;
    }

    /** Accepts keys in any order, since not every node sorts them. */
    static Object decode(byte[] input) throws MalformedException {
        Bencode reader = new Bencode(input);
        Object value = reader.value(0);
        if (reader.position != input.length) {
            throw new MalformedException("bytes follow the value");
        }
        return value;
    }

    private Object value(int depth) throws MalformedException {
        if (depth > MAX_DEPTH) {
            throw new MalformedException("the value is nested too deeply");
        }
        if (skip('i')) {
            return number('e');
        }
        if (skip('l')) {
            List<Object> list = new ArrayList<>();
            while (!skip('e')) {
                list.add(value(depth + 1));
            }
            return list;
        }
        if (skip('d')) {
            Map<String, Object> map = new HashMap<>();
            while (!skip('e')) {
                if (map.put(text(string()), value(depth + 1)) != null) {
                    throw new MalformedException("a key occurs twice");
                }
            }
            return map;
        }
        return string();
    }

    private byte[] string() throws MalformedException {
        long length = number(':');
        if (length < 0 || length > input.length - position) {
            throw new MalformedException("a string does not fit the input");
        }
        int start = position;
        position += (int) length;
        return Arrays.copyOfRange(input, start, position);
    }

    private long number(char end) throws MalformedException {
        int start = position;
        while (!skip(end)) {
            position++;
            if (position - start > MAX_NUMBER_LENGTH) {
                throw new MalformedException("a number is too long");
            }
        }
        try {
            return Long.parseLong(text(Arrays.copyOfRange(input, start, position - 1)));
        } catch (NumberFormatException e) {
            throw new MalformedException("a number was expected", e);
        }
    }

    private boolean skip(char expected) throws MalformedException {
        if (position == input.length) {
            throw new MalformedException("the input ends early");
        }
        if (input[position] != expected) {
            return false;
        }
        position++;
        return true;
    }

    /** Writes maps, numbers, bytes and text. No query has a list. */
    static byte[] encode(Object value) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (value instanceof Map<?, ?> map) {
            out.write('d');
            new TreeMap<Object, Object>(map).forEach((key, field) -> {
                out.writeBytes(encode(key));
                out.writeBytes(encode(field));
            });
            out.write('e');
        } else if (value instanceof Number) {
            out.writeBytes(bytes("i" + value + "e"));
        } else {
            byte[] string = value instanceof String text ? bytes(text) : (byte[]) value;
            out.writeBytes(bytes(string.length + ":"));
            out.writeBytes(string);
        }
        return out.toByteArray();
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
