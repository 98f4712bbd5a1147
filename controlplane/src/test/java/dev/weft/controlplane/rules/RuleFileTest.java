package dev.weft.controlplane.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parsing is lenient about formatting, and refuses invalid input with the line number and a remedy. */
class RuleFileTest {
    private static final Tree TREE = new Tree()
            .add("hub", null)
            .add("laptop", "hub")
            .add("server", "hub")
            .add("anna", "hub");
    private static final Map<NodeId, String> NAMES =
            List.of("hub", "laptop", "server", "anna").stream().collect(Collectors.toMap(Tree::id, name -> name));

    private static String write(RuleFile file) {
        return file.write(id -> String.valueOf(NAMES.get(id)));
    }

    private static RuleFile parse(String text) {
        return RuleFile.parse(text, MemberFinder.in(TREE.view()), List.of("staff"));
    }

    private static String refusal(String text) {
        RuleException refusal = catchThrowableOfType(RuleException.class, () -> parse(text));
        assertThat(refusal).as(text).isNotNull();
        return refusal.in("office.rules");
    }

    @Test
    void windowsFilesAndSloppyFormattingAreAccepted() {
        RuleFile file = parse("\uFEFF# servers\r\n\tAllow\tLAPTOP  to server Port 443, 22,8000-8100 # ssh\r\n\r\n"
                + "tag Admins=laptop anna\r\nallow tag:ADMINS to all\r\nallow "
                + Tree.id("anna").shortText()
                + " to server\r\n\r\n\r\n");

        assertThat(write(file))
                .isEqualTo("# servers\nallow laptop to server port 22,443,8000-8100 # ssh\n\n"
                        + "tag admins = "
                        + (Tree.id("anna").compareTo(Tree.id("laptop")) < 0 ? "anna, laptop" : "laptop, anna")
                        + "\nallow tag:admins to all\nallow anna to server\n");
        assertThat(file.rules()).extracting(Rule::line).containsExactly(2, 5, 6);
    }

    @Test
    void hostNamesAndProtocolsAreReadAsPeopleTypeThem() {
        assertThat(
                        write(
                                parse(
                                        "allow laptop.weft to Server.net.weft.\u00a0port 22/TCP, udp/53 80/tcp 80/udp\ndeny anna to all tcp/25-26")))
                .isEqualTo("allow laptop to server port 80,22/tcp,53/udp\ndeny anna to all port 25-26/tcp\n");
    }

    @Test
    void signedTextUsesIdsAndParsesToTheSameFile() {
        RuleFile file =
                parse("tag a = anna\ndeny tag:a to server port 1-80 # not yet\nallow laptop to all\ndefault deny");
        String signed = file.write(NodeId::toString);

        assertThat(signed).contains(Tree.id("server").toString()).doesNotContain("laptop");
        assertThat(RuleFile.parseSigned(signed)).isEqualTo(file);
    }

    @Test
    void controlCharactersInCommentsAreReplaced() {
        assertThat(write(parse("# a\u001b[2Jb\u202ec"))).isEqualTo("# a [2Jb c\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "permit laptop to server|a line begins with allow, deny, default, tag or expect, not with 'permit'",
                "allow laptop server|a rule names one sender and one receiver",
                "allow laptop to sever|no member is called 'sever'; did you mean 'server'?",
                "allow laptop to 10.1.2|'10.1.2' is not an address or a range",
                "allow laptop to server 22|after the receiver comes 'port' or nothing, not '22'",
                "allow laptop to server port|say which port",
                "allow laptop to server port 70000|'70000' is not a port: use numbers from 1 to 65535",
                "allow laptop to server port 90-80|'90-80' is not a port",
                "allow laptop to server port ssh|'ssh' is not a port",
                "allow tag:boss to server|nobody has the tag 'boss'; add a line such as: tag boss = laptop, anna",
                "allow service:chat to server|a service only receives",
                "deny all to service:chat port 80|a service is denied on whichever port it has",
                "allow laptop to server port 22 tcp|'tcp' is not a port",
                "allow laptop to server port udp/22/tcp|'udp/22/tcp' is not a port",
                "allow laptop to server port 22/icmp|22/tcp for one protocol, or ping",
                "allow laptop.example.org to server|no member is called 'laptop.example.org'",
                "renamed laptop|say which name a member had",
                "tag staff|say who gets which tag",
                "tag -x = anna|'-x' is not a valid name for a tag",
            })
    void invalidLineIsRefusedWithARemedy(String line, String reason) {
        assertThat(refusal("# first\n" + line))
                .startsWith("office.rules, line 2: ")
                .contains(reason);
    }

    @Test
    void tagsFromAboveNeedNotBeGivenAgain() {
        assertThat(parse("allow tag:staff to server").rules()).hasSize(1);
    }

    @Test
    void limitsAreNamed() {
        String many = IntStream.rangeClosed(0, RuleFile.MAX_RULES)
                .mapToObj(port -> "allow laptop to server port " + (port + 1))
                .collect(Collectors.joining("\n"));
        assertThat(refusal(many))
                .isEqualTo(
                        "office.rules: it has 2001 rules, and at most 2000 are allowed; use tags to" + " shorten it");
        assertThat(refusal("#".repeat(RuleFile.MAX_BYTES + 1))).contains("more than 262144 bytes");
    }
}
