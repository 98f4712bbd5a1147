package dev.weft.agent.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.hosts.NamedHost;
import dev.weft.agent.testing.SampleFacts;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.naming.OwnDomain;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class ResponderTest {
    private static final NameDuties GUESTS =
            new NameDuties(List.of(guest("phone", "10.99.0.2"), guest("node2", "10.99.0.3")), List.of(), null);

    private Zone zone = new Zone(network(), GUESTS);

    private static NamedHost guest(String name, String address) {
        return new NamedHost(name, List.of(Endpoint.parseAddress(address)));
    }

    private static Snapshot network() {
        Snapshot snapshot = Samples.snapshot(
                Samples.member(1, "node1", MemberStatus.ALIVE),
                Samples.member(2, "node2", MemberStatus.ALIVE),
                Samples.member(3, "node3", MemberStatus.DEAD),
                Samples.member(4, "node4", MemberStatus.REVOKED),
                Samples.member(5, "twin", MemberStatus.DEAD),
                Samples.member(6, "twin", MemberStatus.DEAD));
        snapshot = SampleFacts.withName(snapshot, "nas", "192.168.1.20,fd00:1::20");
        return SampleFacts.withName(snapshot, "local", "127.0.0.1");
    }

    static Message query(String name, int type) {
        return Message.newQuery(Record.newRecord(Name.fromConstantString(name + "."), type, DClass.IN));
    }

    /** The response code, and the answers. */
    static String text(Message response) {
        return (Rcode.string(response.getRcode()) + " "
                        + response.getSection(Section.ANSWER).stream()
                                .map(Record::rdataToString)
                                .collect(Collectors.joining(" ")))
                .strip();
    }

    private Message ask(Message query, boolean isTcp) throws IOException {
        return new Message(Responder.reply(query.toWire(), zone, any -> Handling.of(Handling.Action.REFUSE), isTcp)
                .orElseThrow()
                .bytes());
    }

    private String ask(String name, int type) throws IOException {
        return text(ask(query(name, type), false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node1.weft                | A    | NOERROR 10.86.0.17
            NoDe2.WEFT                | A    | NOERROR 10.86.0.18
            node3.office.weft         | A    | NOERROR 10.86.0.19
            a.b.node2.weft            | A    | NOERROR 10.86.0.18
            wiki.node2.office.weft    | A    | NOERROR 10.86.0.18
            node2.weft                | AAAA | NOERROR
            node2.weft                | MX   | NOERROR
            node2.weft                | SRV  | NOERROR
            node4.weft                | A    | NXDOMAIN
            twin.weft                 | A    | NXDOMAIN
            twin-aucqkbif.weft        | A    | NOERROR 10.86.0.21
            node2.shop.weft           | A    | NXDOMAIN
            a\\.node2.weft            | A    | NXDOMAIN
            weft                      | A    | NOERROR
            office.weft               | A    | NOERROR
            svc.weft                  | A    | NOERROR
            chat.svc.weft             | A    | NOERROR 10.86.0.17 10.86.0.18
            chat.svc.office.weft      | SRV  | NOERROR 0 1 51900 node1.weft. 0 1 51900 node2.weft.
            wiki.svc.weft             | A    | NXDOMAIN
            phone.weft                | A    | NOERROR 10.99.0.2
            phone.weft                | AAAA | NOERROR
            files.nas.weft            | AAAA | NOERROR fd00:1:0:0:0:0:0:20
            local.weft                | A    | NXDOMAIN
            18.0.86.10.in-addr.arpa   | PTR  | NOERROR node2.weft.
            20.0.86.10.in-addr.arpa   | PTR  | NXDOMAIN
            2.0.99.10.in-addr.arpa    | PTR  | NOERROR phone.weft.
            20.1.168.192.in-addr.arpa | PTR  | NOERROR nas.weft.
            21.1.168.192.in-addr.arpa | PTR  | REFUSED
            x.0.86.10.in-addr.arpa    | PTR  | REFUSED
            weft.example              | A    | REFUSED
            weft                      | AXFR | REFUSED
            """)
    void queriesGetTheExpectedAnswers(String name, String type, String expected) throws IOException {
        assertThat(ask(name, Type.value(type))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node1", "twin", "phone"})
    void givenNamePrevailsOverMembersAndGuests(String name) throws IOException {
        zone = new Zone(SampleFacts.withName(network(), name, "192.168.1.21"), GUESTS);

        assertThat(ask(name + ".weft", Type.A)).isEqualTo("NOERROR 192.168.1.21");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.Node2.HOME.example.org  | A   | NOERROR 10.86.0.18
            chat.svc.home.example.org | SRV | NOERROR 0 1 51900 node1.home.example.org. 0 1 51900 node2.home.example.org.
            nobody.home.example.org   | A   | NXDOMAIN
            home.example.org          | A   | NOERROR
            """)
    void ownDomainHasTheSameNames(String name, String type, String expected) throws IOException {
        zone = new Zone(
                SampleFacts.withValue(
                        network(), OwnDomain.TOPIC, Samples.SELF, OwnDomain.KEY, new DomainName("home.example.org")),
                GUESTS);
        Message response = new Message(Responder.reply(
                        query(name, Type.value(type)).toWire(),
                        zone,
                        any -> Handling.of(Handling.Action.ANSWER_FROM_ZONE),
                        false)
                .orElseThrow()
                .bytes());

        assertThat(text(response)).isEqualTo(expected);
        assertThat(response.getSection(Section.AUTHORITY))
                .allMatch(soa -> soa.getName().toString().equals("home.example.org."));
    }

    @Test
    void ipv6AddressHasAReverseRecord() throws IOException {
        Name name = ReverseMap.fromAddress(
                Samples.member(2, "node2", MemberStatus.ALIVE).meshIp6());

        assertThat(ask(name.toString(true), Type.PTR)).isEqualTo("NOERROR node2.weft.");
    }

    @Test
    void memberCannotShadowOtherNamesWithItsOwn() throws IOException {
        zone = new Zone(
                Samples.snapshot(
                        Samples.member(1, "node1", MemberStatus.ALIVE),
                        Samples.member(2, "svc", MemberStatus.DEAD),
                        Samples.member(3, "office", MemberStatus.DEAD)),
                NameDuties.NONE);

        assertThat(ask("svc.weft", Type.A)).isEqualTo("NOERROR 10.86.0.18");
        assertThat(ask("chat.svc.weft", Type.A)).isEqualTo("NOERROR 10.86.0.17");
        assertThat(ask("wiki.svc.weft", Type.A)).isEqualTo("NXDOMAIN");
        assertThat(ask("office.weft", Type.A)).isEqualTo("NOERROR 10.86.0.19");
        assertThat(ask("node1.office.weft", Type.A)).isEqualTo("NOERROR 10.86.0.17");
    }

    @Test
    void aMissingNameIsRememberedOnlyBriefly() throws IOException {
        Message response = ask(query("nobody.weft", Type.A), false);

        assertThat(response.getHeader().getFlag(Flags.AA)).isTrue();
        assertThat(response.getSection(Section.AUTHORITY))
                .extracting(Record::getTTL)
                .containsExactly((long) Responder.TTL_SECONDS);
    }

    @Test
    void aLongAnswerIsTruncatedOverUdpAndBoundedOverTcp() throws IOException {
        zone = new Zone(
                Samples.snapshot(IntStream.rangeClosed(1, 100)
                        .mapToObj(number -> Samples.member(number, "node" + number, MemberStatus.ALIVE))
                        .toArray(Member[]::new)),
                NameDuties.NONE);
        Message query = query("chat.svc.weft", Type.A);

        assertThat(ask(query, false).getHeader().getFlag(Flags.TC)).isTrue();
        assertThat(ask(query, true).getSection(Section.ANSWER)).hasSize(Responder.MAX_TARGETS);
        query.addRecord(new OPTRecord(4_096, 0, 0), Section.ADDITIONAL);
        assertThat(ask(query, false).getSection(Section.ANSWER)).hasSize(Responder.MAX_TARGETS);
    }

    /** A validating client takes a server that drops them for one that cannot do DNSSEC. */
    @ParameterizedTest
    @CsvSource({"node1.weft, true", "nobody.weft, true", "other.example, true", "node1.weft, false"})
    void dnssecBitsAreCopied(String name, boolean isSet) throws IOException {
        Message query = query(name, Type.A);
        int flags = isSet ? ExtendedFlags.DO : 0;
        query.addRecord(new OPTRecord(1_232, 0, 0, flags | 1), Section.ADDITIONAL);
        if (isSet) {
            query.getHeader().setFlag(Flags.CD);
        }
        Message response = ask(query, false);

        assertThat(response.getOPT().getFlags()).isEqualTo(flags);
        assertThat(response.getHeader().getFlag(Flags.CD)).isEqualTo(isSet);
        assertThat(response.getHeader().getFlag(Flags.AD)).isFalse();
    }

    @Test
    void onlyOtherDomainsAreForwarded() {
        assertThat(List.of("other.example", "nobody.weft", "99.0.86.10.in-addr.arpa", "1.0.18.198.in-addr.arpa"))
                .filteredOn(name -> Responder.reply(
                                query(name, Type.PTR).toWire(),
                                zone,
                                any -> Handling.of(Handling.Action.ASK_SYSTEM),
                                false)
                        .orElseThrow()
                        .tryUpstream())
                .containsExactly("other.example", "1.0.18.198.in-addr.arpa");
    }

    @Test
    void unsupportedOrMalformedMessagesAreRejected() throws IOException {
        Message message = query("node1.weft", Type.A);
        message.addRecord(new OPTRecord(512, 0, 1), Section.ADDITIONAL);
        assertThat(ask(message, false).getRcode()).isEqualTo(Rcode.BADVERS);
        message.getHeader().setOpcode(Opcode.NOTIFY);
        assertThat(text(ask(message, false))).isEqualTo("NOTIMP");
        assertThat(text(ask(new Message(1), false))).isEqualTo("FORMERR");
        message.getHeader().setFlag(Flags.QR);
        assertThat(Responder.reply(message.toWire(), zone, any -> Handling.of(Handling.Action.ASK_SYSTEM), false))
                .isEmpty();
    }

    @Test
    void damagedQuestionsGetAValidResponseOrNone() throws IOException {
        long seed = 61053;
        Random random = new Random(seed);
        for (int round = 0; round < 20_000; round++) {
            Message query = query(round % 2 == 0 ? "chat.svc.weft" : "18.0.86.10.in-addr.arpa", Type.ANY);
            query.getHeader().setID(round);
            query.addRecord(new OPTRecord(1_232, 0, 0), Section.ADDITIONAL);
            byte[] bytes = query.toWire();
            for (int i = random.nextInt(3); i >= 0; i--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            byte[] damaged = round % 5 == 0 ? Arrays.copyOf(bytes, random.nextInt(2 * bytes.length)) : bytes;
            for (Responder.Reply reply :
                    Responder.reply(damaged, zone, any -> Handling.of(Handling.Action.REFUSE), false).stream()
                            .toList()) {
                assertThat(reply.tryUpstream())
                        .as("seed %d, round %d", seed, round)
                        .isFalse();
                assertThat(reply.bytes()).startsWith(damaged[0], damaged[1]).hasSizeLessThanOrEqualTo(1_232);
            }
        }
    }
}
