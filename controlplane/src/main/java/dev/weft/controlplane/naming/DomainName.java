package dev.weft.controlplane.naming;

import dev.weft.controlplane.identity.NodeName;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A domain in DNS. The constructor takes only the canonical form, and {@link #parse} takes what people type.
 *
 * @param text in lower case and without a final dot, or "." for the root
 */
public record DomainName(String text) {
    public static final int MAX_LENGTH = 253;
    /** Contains every name. */
    public static final DomainName ROOT = new DomainName(".");

    /** Labels by which clouds and container tools name their own hosts in {@code .internal}. */
    private static final Set<String> PLATFORM_LABELS = Set.of(
            "c",
            "compute",
            "compute-1",
            "containers",
            "docker",
            "ec2",
            "google",
            "k3d",
            "lima",
            "metadata",
            "minikube",
            "orb",
            "railway",
            "rancher-desktop");

    public DomainName {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("a domain has at most " + MAX_LENGTH + " characters");
        }
        if (text.matches("(.*\\.)?[0-9]+(/[0-9]+)?|.*:.*:.*")) {
            throw new IllegalArgumentException("'" + text + "' is an address, not a domain such as home.example.org"
                    + " or the reverse zone 1.168.192.in-addr.arpa");
        }
        if (!labels(text).stream().allMatch(NodeName::isValid)) {
            throw new IllegalArgumentException("'" + text + "' is not a domain such as home.example.org: each part"
                    + " between the dots has 1 to 63 letters, digits and '-', which is not at its start or end");
        }
    }

    /**
     * Accepts capitals and a final dot.
     *
     * @throws IllegalArgumentException if it is no domain; the message says what to write instead
     */
    public static DomainName parse(String typed) {
        // Java converts by IDNA 2003, which gives some names, such as those with ß, another form than registries do.
        if (typed.strip().chars().anyMatch(character -> character < ' ' || character > '~')) {
            throw new IllegalArgumentException("a domain has only ASCII letters, digits, '-' and dots: write an"
                    + " international one in its form with 'xn--', which your registrar shows");
        }
        String text = typed.strip().toLowerCase(Locale.ROOT);
        String bare = text.replaceFirst("^[a-z]+://([^/:?#]+).*", "$1")
                .replaceFirst("^(\\*\\.(?=.)|~(?=.)|\\.(?=[^.]))", "")
                .replaceFirst("^\\*\\.?$", ".");
        DomainName domain = new DomainName(bare.replaceFirst("(?<=[^.])\\.$", ""));
        if (!bare.equals(text)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a plain domain: write '" + domain + "', which includes all names below it");
        }
        return domain;
    }

    /** From left to right; none for the root. */
    public List<String> labels() {
        return labels(text);
    }

    private static List<String> labels(String text) {
        return text.equals(".") ? List.of() : List.of(text.split("\\.", -1));
    }

    /** A domain as a sentence names it, where a lone dot would be overlooked. */
    public static String inWords(String domain) {
        return domain.strip().equals(ROOT.text) ? "everything" : domain;
    }

    public boolean isRoot() {
        return equals(ROOT);
    }

    /** Whether the other is this domain or lies below it. */
    public boolean contains(DomainName other) {
        return isRoot() || equals(other) || other.text.endsWith("." + text);
    }

    /**
     * Whether owners may direct it without the consent of a member's root. That holds only below {@code .internal}:
     * {@code nas.lan}, {@code nas.home.arpa} or a reverse zone may well belong to the member's own LAN.
     */
    public boolean isPrivate() {
        return text.endsWith(".internal") && labels().stream().noneMatch(PLATFORM_LABELS::contains);
    }

    /** Refuses the domains that owners cannot direct even with consent. */
    void requireDirectable() {
        String user = switch (text.substring(text.lastIndexOf('.') + 1)) {
            case "weft" -> "every member answers for .weft itself";
            case "localhost" -> ".localhost always means the machine that asks";
            case "local" -> text.equals("local") ? ".local belongs to multicast DNS" : "";
            default -> "";
        };
        if (!user.isEmpty()) {
            throw new IllegalArgumentException(user + ": choose another domain, such as home.internal");
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
