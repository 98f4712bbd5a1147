package dev.weft.agent.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.SampleFacts;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import java.net.Inet6Address;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class HostNamesTest {
    private static HostNames names(Member... members) {
        View view = Samples.snapshot().view();
        return HostNames.of(
                Plain.view(view.network(), "office", view.ipv4Range(), view.ipv6Range(), List.of(members), List.of()));
    }

    @Test
    void eachMemberHasItsNameAtItsIpv4Address() {
        Member node2 = Samples.member(2, "node2", MemberStatus.ALIVE);

        assertThat(names(node2).lines())
                .containsExactly(
                        String.valueOf(node2.meshIp4()).replaceAll(".*/", "") + " node2.weft node2.office.weft");
    }

    @Test
    void givenNameAndGuestKeepTheirNamesAgainstMembers() {
        Snapshot snapshot = Samples.snapshot(
                Samples.member(1, "node1", MemberStatus.ALIVE),
                Samples.member(2, "nas", MemberStatus.ALIVE),
                Samples.member(3, "phone", MemberStatus.ALIVE));
        snapshot = SampleFacts.withName(SampleFacts.withExitAndGuest(snapshot, "node1"), "nas", "192.168.1.20");
        NamedHost phone = new NamedHost("phone", GivenNames.addresses(List.of("10.254.0.7")));

        HostNames names = HostNames.of(snapshot, new NameDuties(List.of(phone), List.of(), null));

        assertThat(names.lines())
                .filteredOn(line -> line.contains(" nas.") || line.contains(" phone."))
                .containsExactly("192.168.1.20 nas.weft nas.office.weft", "10.254.0.7 phone.weft phone.office.weft");
        assertThat(HostNames.byId(snapshot.view()))
                .containsEntry(
                        Samples.node(2).toString(), "nas-" + Samples.node(2).shortText() + ".weft");
    }

    @Test
    void deadMembersKeepTheirNamesAndFormerMembersLoseThem() {
        HostNames names = names(
                Samples.member(1, "a", MemberStatus.SUSPECT),
                Samples.member(2, "b", MemberStatus.DEAD),
                Samples.member(3, "c", MemberStatus.LEFT),
                Samples.member(4, "d", MemberStatus.REVOKED));

        assertThat(String.join("\n", names.lines()))
                .contains(" a.weft", " b.weft")
                .doesNotContain(" c.", " d.");
    }

    @Test
    void sharedNameResolvesToNeitherMember() {
        Member one = Samples.member(1, "node", MemberStatus.ALIVE);
        Member two = Samples.member(2, "node", MemberStatus.DEAD);

        HostNames names = names(one, two, Samples.member(3, "other", MemberStatus.ALIVE));

        String text = String.join("\n", names.lines());
        assertThat(text)
                .doesNotContain(" node.weft")
                .contains(
                        " node-" + one.id().shortText() + ".weft",
                        " node-" + two.id().shortText() + ".office.weft")
                .contains(" other.weft");
        assertThat(names.ambiguous())
                .containsOnlyKeys("node")
                .hasEntrySatisfying("node", instead -> assertThat(instead).hasSize(2));
        assertThat(names(one, Samples.member(2, "node", MemberStatus.LEFT)).ambiguous())
                .isEmpty();
    }

    @Test
    void memberCannotTakeOverAnotherMembersFallbackName() {
        Member one = Samples.member(1, "node", MemberStatus.ALIVE);
        Member two = Samples.member(2, "node", MemberStatus.ALIVE);
        String instead = "node-" + one.id().shortText();
        Member sly = Samples.member(3, instead, MemberStatus.ALIVE);

        List<String> lines = names(one, two, sly).lines();

        assertThat(lines.stream().filter(line -> line.contains(" " + instead + ".weft")))
                .singleElement()
                .asString()
                .startsWith(Objects.requireNonNull(one.meshIp4()).getHostAddress() + " ");
    }

    @Test
    void longestNameRemainsAValidLabel() {
        String longest = "n".repeat(63);
        HostNames names =
                names(Samples.member(1, longest, MemberStatus.ALIVE), Samples.member(2, longest, MemberStatus.ALIVE));

        assertThat(names.lines()).allSatisfy(line -> assertThat(line).containsPattern(" [^. ]{1,63}\\.office\\.weft$"));
        byte[] text = HostsText.parse(new byte[0], Samples.snapshot().view().network())
                .with(names.lines())
                .bytes();
        assertThat(text).isNotEmpty();
    }

    @Test
    void ipv6TakesThePlaceOfAnIpv4AddressThatDoesNotWork() {
        Member far = Samples.member(2, "far", MemberStatus.ALIVE);
        Snapshot snapshot = Samples.snapshot(Samples.member(1, "near", MemberStatus.ALIVE), far);
        NamedHost phone = new NamedHost("phone", GivenNames.addresses(List.of("10.254.0.7", "fd00::7")));
        NameDuties duties = new NameDuties(List.of(phone), List.of(), null);

        assertThat(HostNames.of(snapshot, duties).lines()).hasSize(3).allMatch(line -> line.startsWith("10."));
        assertThat(HostNames.of(snapshot, duties, Inet6Address.class::isInstance)
                        .lines())
                .contains(
                        far.meshIp6().getHostAddress() + " far.weft far.office.weft",
                        "fd00:0:0:0:0:0:0:7 phone.weft phone.office.weft");
    }
}
