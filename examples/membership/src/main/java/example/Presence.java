package example;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.embedded.EmbeddedMember;
import dev.weft.controlplane.embedded.MemberConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.stream.Collectors;

/** One member that prints who comes and goes. It reads the commands invite, members, keys and leave from its input. */
public final class Presence {
    private static final String USAGE = "Arguments: found|join|resume FOLDER NAME ADDRESS:PORT [KEY=VALUE...]";
    private static final List<String> KEYS = List.of("apple", "cherry", "fig", "lime", "pear", "plum");

    private Presence() {}

    public static void main(String[] args) {
        Scanner input = new Scanner(System.in, StandardCharsets.UTF_8);
        try (EmbeddedMember self = start(args, input)) {
            self.watch(event -> System.out.println(
                    event.kind().word() + " " + event.member().name()));
            while (input.hasNext()) {
                try {
                    switch (input.next()) {
                        case "invite" ->
                            System.out.println(
                                    "token " + self.invite(new InviteRequest(Duration.ofHours(1), 1, false)));
                        case "members" -> printMembers(self);
                        case "keys" -> printKeys(self.members());
                        case "leave" -> {
                            self.leave();
                            return;
                        }
                        default -> System.out.println("The commands are invite, members, keys and leave.");
                    }
                } catch (ControlPlaneException e) {
                    System.out.println(e.getMessage());
                }
            }
        } catch (ControlPlaneException | IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    private static EmbeddedMember start(String[] args, Scanner input) {
        if (args.length < 4) {
            throw new IllegalArgumentException(USAGE);
        }
        Path folder = Path.of(args[1]);
        MemberConfig config = MemberConfig.of(args[2], Endpoint.parse(args[3]).toSocketAddress())
                .withMetadata(metadata(List.of(args).subList(4, args.length)));
        return switch (args[0]) {
            case "found" -> EmbeddedMember.found(folder, config);
            case "join" -> EmbeddedMember.join(folder, config, readToken(input));
            case "resume" -> EmbeddedMember.resume(folder, config);
            default -> throw new IllegalArgumentException(USAGE);
        };
    }

    /** A token is a secret, and every user of a machine can read a program's arguments. */
    private static String readToken(Scanner input) {
        System.out.println("Paste the token:");
        return input.hasNext() ? input.next() : "";
    }

    private static Map<String, String> metadata(List<String> pairs) {
        Map<String, String> metadata = new HashMap<>();
        for (String pair : pairs) {
            String[] parts = pair.split("=", 2);
            if (parts.length != 2) {
                throw new IllegalArgumentException(USAGE);
            }
            metadata.put(parts[0], parts[1]);
        }
        return metadata;
    }

    /** Says where a request for each key would go: to which worker, and to which of its ports. */
    private static void printKeys(List<Member> members) {
        System.out.println(KEYS.stream()
                .map(key -> key + " "
                        + Shards.ownerOf(key, members)
                                .map(owner ->
                                        owner.name() + ":" + owner.metadata().getOrDefault("http", "80"))
                                .orElse("nobody"))
                .collect(Collectors.joining(", ", "keys: ", "")));
    }

    private static void printMembers(EmbeddedMember self) {
        System.out.println(self.members().stream()
                .sorted(Comparator.comparing(Member::name))
                .map(member -> member.name() + " " + member.status().word())
                .collect(Collectors.joining(", ", "members: ", "")));
    }
}
