package example;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.embedded.EmbeddedMember;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Scanner;
import java.util.stream.Collectors;

/** One member that prints who comes and goes. It reads the commands invite, members and leave from its input. */
public final class Presence {
    private static final String USAGE = "Arguments: found|join|resume FOLDER NAME ADDRESS:PORT";

    private Presence() {}

    public static void main(String[] args) {
        Scanner input = new Scanner(System.in, StandardCharsets.UTF_8);
        try (EmbeddedMember self = start(args, input)) {
            self.watch(event -> System.out.println(
                    event.kind().word() + " " + event.member().name()));
            while (input.hasNext()) {
                switch (input.next()) {
                    case "invite" -> invite(self);
                    case "members" -> printMembers(self);
                    case "leave" -> {
                        self.leave();
                        return;
                    }
                    default -> System.out.println("The commands are invite, members and leave.");
                }
            }
        } catch (ControlPlaneException | IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    private static EmbeddedMember start(String[] args, Scanner input) {
        if (args.length != 4) {
            throw new IllegalArgumentException(USAGE);
        }
        Path folder = Path.of(args[1]);
        String name = args[2];
        Endpoint address = Endpoint.parse(args[3]);
        return switch (args[0]) {
            case "found" -> EmbeddedMember.found(folder, name, address);
            case "join" -> EmbeddedMember.join(folder, name, address, readToken(input));
            case "resume" -> EmbeddedMember.resume(folder, name, address);
            default -> throw new IllegalArgumentException(USAGE);
        };
    }

    /** A token is a secret, and every user of a machine can read a program's arguments. */
    private static String readToken(Scanner input) {
        System.out.println("Paste the token:");
        return input.hasNext() ? input.next() : "";
    }

    private static void invite(EmbeddedMember self) {
        try {
            System.out.println("token " + self.invite(new InviteRequest(Duration.ofHours(1), 1, false)));
        } catch (ControlPlaneException e) {
            System.out.println(e.getMessage());
        }
    }

    private static void printMembers(EmbeddedMember self) {
        System.out.println(self.members().stream()
                .sorted(Comparator.comparing(Member::name))
                .map(member -> member.name() + " " + member.status().word())
                .collect(Collectors.joining(", ", "members: ", "")));
    }
}
