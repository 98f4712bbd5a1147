package dev.weft.controlplane.identity;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** The name of a node or a network: a single DNS label, so that it can be used in a hosts file. */
public final class NodeName {
    public static final int MAX_LENGTH = 63;
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private NodeName() {}

    public static boolean isValid(String name) {
        return LABEL.matcher(name).matches();
    }

    /**
     * Returns the name if it is valid.
     *
     * @throws IllegalArgumentException otherwise, with a message that describes valid names
     */
    public static String check(String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException("'" + name
                    + "' is not a valid name: 1 to 63 lower-case letters, digits and '-', not at the start or the end"
                    + suggestion(name, MAX_LENGTH));
        }
        return name;
    }

    /** The end of a refusal, which offers {@code bobs-iphone} for "Bob's iPhone"; empty if no valid name is near. */
    public static String suggestion(String typed, int maxLength) {
        String label = Normalizer.normalize(typed, Normalizer.Form.NFKD)
                .toLowerCase(Locale.ROOT)
                .replace("ß", "ss")
                .replaceAll("[\\p{M}'’]", "")
                .replaceAll("[^a-z0-9]+", "-")
                .replaceFirst("^-", "");
        label = label.substring(0, Math.min(label.length(), maxLength)).replaceFirst("-$", "");
        return label.isEmpty() ? "" : "; did you mean '" + label + "'?";
    }

    /** The nearest valid name to a host name: lower case, first label, other characters become '-'. */
    public static String fromHostName(String hostName) {
        String label = hostName.toLowerCase(Locale.ROOT);
        int dot = label.indexOf('.');
        label = (dot >= 0 ? label.substring(0, dot) : label).replaceAll("[^a-z0-9-]", "-");
        label = label.replaceAll("^-+", "");
        label = label.substring(0, Math.min(label.length(), MAX_LENGTH)).replaceAll("-+$", "");
        return label.isEmpty() ? "node" : label;
    }
}
