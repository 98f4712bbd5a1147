package dev.weft.controlplane.rules;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.naming.Alias;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.routing.Guest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up what a user typed among the members, the guests and the given names: in any case, with or without the
 * domain. A full id goes first, and a name that an owner has given goes before what a member calls itself.
 *
 * <p>An alias counts only where a caller asks for it. Whoever revokes {@code photos}, or writes a rule about it, may
 * think of one service and not of the whole machine.
 */
public final class KnownNames {
    /** What a name stands for. */
    public sealed interface Named {
        /** Its name, without the domain. */
        String name();
    }

    /** What rules know by an id: a member or a guest. */
    public sealed interface Identified extends Named {
        /** The id by which rules know it. */
        NodeId id();
    }

    /** A member, which may have left or been revoked. */
    public record Node(Member member) implements Identified {
        @Override
        public String name() {
            return member.name();
        }

        @Override
        public NodeId id() {
            return member.id();
        }
    }

    /** A guest. */
    public record GuestName(Fact<Guest> fact) implements Identified {
        @Override
        public String name() {
            return fact.key();
        }

        @Override
        public NodeId id() {
            return fact.value().id();
        }
    }

    /** A host that an owner has named. */
    public record Host(String name, List<IpPrefix> addresses, NodeId givenBy) implements Named {}

    private final View view;
    private final VacatedNames vacated;
    private final Pattern domain;
    private final Map<String, Alias> aliases = new TreeMap<>();
    private final Map<String, Host> hosts = new TreeMap<>();
    private final List<Identified> nodes;

    /** Made on demand, because a guest's id takes a hash. */
    private @Nullable Map<String, List<Identified>> byId;

    private KnownNames(View view) {
        this.view = view;
        this.vacated = VacatedNames.in(view);
        this.domain = Pattern.compile("\\.((" + Pattern.quote(view.networkName()) + "\\.)?weft"
                + OwnDomain.in(view).map(own -> "|" + Pattern.quote(own.text())).orElse("") + ")\\.?$");
        Alias.in(view).forEach(alias -> aliases.put(alias.name(), alias));
        this.nodes = Stream.<Identified>concat(
                        Guest.in(view).stream().map(GuestName::new),
                        view.members().stream().map(Node::new))
                .toList();
        view.facts().shelves().getOrDefault(new Facts.Shelf(ReservedNames.TOPIC, true), List.of()).stream()
                .flatMap(KnownNames::read)
                .forEach(host -> hosts.putIfAbsent(host.name(), host));
    }

    /** The names of a view. */
    public static KnownNames in(View view) {
        return new KnownNames(view);
    }

    private static Stream<Host> read(Fact<Map<String, String>> fact) {
        try {
            String[] addresses =
                    fact.value().getOrDefault(ReservedNames.ADDRESSES, "").split(",", -1);
            return Stream.of(new Host(
                    fact.key(),
                    Stream.of(addresses)
                            .map(Endpoint::parseAddress)
                            .map(IpPrefix::host)
                            .toList(),
                    fact.author()));
        } catch (IllegalArgumentException e) {
            return Stream.empty(); // The name stays reserved, and stands for nothing.
        }
    }

    /** What a user typed, in lower case and without {@code .weft}, {@code .NETWORK.weft} or the own domain. */
    public String label(String typed) {
        return domain.matcher(typed.strip().toLowerCase(Locale.ROOT)).replaceFirst("");
    }

    /**
     * What the name stands for among the wanted candidates.
     *
     * @throws NameException if none or several are left; the message says what else the name is, or suggests one
     */
    public Named find(String typed, Predicate<Named> wanted) {
        String word = label(typed);
        List<? extends Named> found = best(word, wanted);
        if (found.size() > 1) {
            throw new NameException(
                    found.size() + " members are called '" + word + "': name one by its id, "
                            + found.stream()
                                    .map(named -> ((Identified) named).id()
                                            + (named instanceof Node node
                                                    ? " (" + whereabouts(node.member()) + ")"
                                                    : ""))
                                    .collect(Collectors.joining(" or ")),
                    true);
        }
        return found.stream().findFirst().orElseThrow(() -> new NameException(whyNoMember(word), false));
    }

    private static String whereabouts(Member member) {
        return member.status().word()
                + member.endpoints().stream()
                        .findFirst()
                        .map(at -> ", at " + at.address().getHostAddress())
                        .orElse("");
    }

    /** The id of the member for which an alias stands; any other word comes back as it is. */
    public String unaliased(String typed) {
        return alias(typed)
                .flatMap(alias -> alias.memberIn(view))
                .map(member -> member.id().toString())
                .orElse(typed);
    }

    Optional<Alias> alias(String typed) {
        String word = label(typed);
        return Optional.ofNullable(aliases.get(word))
                .filter(alias -> withId(word).isEmpty());
    }

    /**
     * The current member that a name or an alias stands for.
     *
     * @throws NameException if the name stands for anything else
     */
    public Member currentMember(String typed) {
        if (find(unaliased(typed), KnownNames::isCurrent) instanceof Node node) {
            return node.member();
        }
        throw new NameException(whyNoMember(label(typed)), false);
    }

    /** Whether a current member or a guest goes by this word, as its name or by its id. */
    public boolean isTaken(String word) {
        return nodes.stream().anyMatch(node -> isCurrent(node) && couldMean(word, node.name(), node.id()));
    }

    /** The host that the name stands for, if it stands for one. */
    public Optional<Host> host(String typed) {
        String word = label(typed);
        return Optional.ofNullable(hosts.get(word))
                .filter(host -> best(word, named -> true).contains(host));
    }

    /** The first host that has this address. */
    Optional<Host> hostAt(IpPrefix address) {
        return hosts.values().stream()
                .filter(host -> host.addresses().contains(address))
                .findFirst();
    }

    private List<Identified> withId(String word) {
        if (byId == null) {
            byId = nodes.stream()
                    .collect(Collectors.groupingBy(node -> node.id().toString()));
        }
        return byId.getOrDefault(word, List.of());
    }

    private List<? extends Named> best(String word, Predicate<Named> wanted) {
        if (alias(word).isPresent()) {
            return List.of();
        }
        List<Stream<? extends Named>> ranks = List.of(
                withId(word).stream(),
                Stream.ofNullable(hosts.get(word)),
                called(word).filter(GuestName.class::isInstance),
                // A machine that has been replaced or reinstalled does not shadow its successor.
                called(word).filter(KnownNames::isCurrent),
                called(word).filter(node -> !view.successors().containsKey(node.id())),
                called(word),
                nodes.stream().filter(node -> couldMean(word, node.name(), node.id())));
        return ranks.stream()
                .map(rank -> rank.filter(wanted)
                        .filter(named -> !isClaim(word, named))
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** A former member's name does not lead to a member that has taken it. Its id does. */
    private boolean isClaim(String word, Named named) {
        return named instanceof Node node
                && node.name().equals(word)
                && !node.id().toString().equals(word)
                && vacated.isClaimant(node.member());
    }

    private Stream<Identified> called(String word) {
        return nodes.stream().filter(node -> node.name().equals(word));
    }

    /** False for a member that has left or was revoked. */
    static boolean isCurrent(Named named) {
        return !(named instanceof Node node) || MemberNames.isCurrent(node.member());
    }

    /** Whether the word is the name, the id or the short id, or the host name of a member whose name is shared. */
    static boolean couldMean(String word, String name, NodeId id) {
        return word.equals(name)
                || word.equals(id.shortText())
                || word.equals(id.toString())
                || word.equals(name + "-" + id.shortText());
    }

    /** Says what the word stands for instead of a current member, or suggests a name. */
    String whyNoMember(String word) {
        Named other = best(word, named -> true).stream().findFirst().orElse(null);
        String none = "no member is called '" + word + "'";
        Alias alias = aliases.get(word);
        if (alias != null && alias.isWithheld()) {
            return "'" + word + "' stands for nobody until an owner decides: 'weft name add " + word
                    + "' gives it again, and 'weft name remove " + word + "' frees it";
        } else if (alias != null) {
            return "'" + word + "' is an alias of "
                    + alias.memberIn(view)
                            .map(member -> new MemberNames(view).of(member.id())
                                    + ": write that name if you mean the whole machine")
                            .orElse("a member that has left or was revoked: 'weft name add " + word
                                    + " --to MEMBER' moves it")
                    + "; 'weft name remove " + word + "' removes the alias";
        } else if (other instanceof Host) {
            return "'" + word + "' is the name that an owner has given to a host, which is no member; 'weft explain "
                    + word + "' describes it, and 'weft name remove " + word + "' removes the name";
        } else if (other instanceof GuestName guest) {
            return "'" + word + "' is a guest, not a member; 'weft explain " + guest.name()
                    + "' describes it, and 'weft guest set', 'renew' and 'remove' change it";
        } else if (other instanceof Node node && !isCurrent(node)) {
            return none + " any more: it " + (node.member().status() == MemberStatus.LEFT ? "has left" : "was revoked")
                    + (vacated.called(word).isEmpty()
                            ? ""
                            : "; a member that has taken the name gets it once an owner runs 'weft name remove " + word
                                    + "'");
        } else if (word.equals("internet")) {
            return none + "; access rules say '" + Visitors.WORD + "' for a sender there, and '" + Party.Exit.WORD
                    + "' for a receiver";
        }
        Stream<String> names = Stream.concat(
                Stream.concat(hosts.keySet().stream(), aliases.keySet().stream()),
                nodes.stream().filter(KnownNames::isCurrent).map(Named::name));
        return none
                + NearestName.to(word, names)
                        .map(name -> "; did you mean '" + name + "'?")
                        .orElse("; 'weft members' lists them");
    }
}
