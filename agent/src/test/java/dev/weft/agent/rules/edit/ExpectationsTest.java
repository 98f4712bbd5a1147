package dev.weft.agent.rules.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.ledger.inquiry.ExpectationGuard;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.Expectations.Breach;
import dev.weft.controlplane.rules.Prospect;
import dev.weft.controlplane.rules.RuleFile;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpectationsTest {
    private static final String VISITORS =
            "tag visitors =\nallow tag:staff to nas\nexpect tag:visitors never reaches nas\n";

    private final Team team = new Team();

    private List<Breach> broken(String text) {
        return team.edit(1, text).breaches(team.mesh.now());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        allow laptop to server port 22/tcp | Expect Laptop reaches server.weft port 22 |
        allow laptop to server port 22/tcp | expect laptop reaches server 22/udp | laptop does not reach server on port 22/udp
        allow laptop to server port 22 | expect laptop reaches server port 22,80 | laptop does not reach server on port 80
        allow laptop to server port 22 | expect laptop reaches server |
        allow laptop to server port 22 | expect all never reach server | laptop reaches server on port 22
        deny nas to all | expect nas never reaches all |
        tag ci = | expect tag:ci never reaches nas | a machine with tag:ci reaches nas
        allow laptop to 192.168.1.20 | expect laptop never reaches 192.168.0.0/16 | laptop reaches 192.168.1.20
        allow laptop to 192.168.1.20 | expect nas never reaches 192.168.1.0/24 |
        allow laptop to all | expect laptop reaches 192.168.2.1 | laptop does not reach 192.168.2.1
        allow laptop to 203.0.113.9 | expect laptop never reaches route:exit | laptop reaches 203.0.113.9
        allow laptop to route:exit | expect laptop reaches route:exit |
        """)
    void meaning(String rule, String expectation, @Nullable String example) {
        IpPrefix lan = Ranges.parse("192.168.1.0/24");
        team.mesh.route(2, new Offer(lan, lan, true));
        team.mesh.route(2, Offer.EXIT);

        assertThat(broken(rule + "\n" + expectation))
                .extracting(Breach::example)
                .isEqualTo(Stream.ofNullable(example).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        expect laptop to server | expect laptop reaches server
        expect laptop never | expect laptop reaches server
        expect tag:typo never reaches nas | nobody has the tag
        expect laptop reaches service:chat | services come and go
        expect laptop never reaches 10.86.0.5 | belongs to members
        untag ci laptop | untag ci from runner
        """)
    void aLineThatCouldGuardNothingIsRefused(String line, String cause) {
        assertThatThrownBy(() -> broken(line)).hasMessageContaining(cause);
    }

    @Test
    void theirNumberIsLimited() {
        assertThatThrownBy(() -> broken("expect nas reaches all\n".repeat(RuleFile.MAX_EXPECTATIONS + 1)))
                .hasMessageContaining("more than 200 expectations");
    }

    @Test
    void anOpenInviteCountsAsItsMachine() {
        team.mesh.invite(Role.MEMBER, new JoinTerms(List.of("staff", "visitors"), 0));

        assertThat(broken(VISITORS + "tag staff ="))
                .singleElement()
                .extracting(Breach::message)
                .asString()
                .contains("line 3", "an open invite of node1");
    }

    @Test
    void anOverriddenBreachHoldsUpOnlyWhatMakesItWorse() {
        String overridden = VISITORS + "tag visitors = laptop, server\ntag staff = laptop\n";
        team.sign(1, overridden);

        assertThat(broken(overridden + "deny nas to all")).isEmpty();
        assertThat(broken(overridden + "tag staff = server")).hasSize(1);
    }

    @Test
    void liftingTheRulesIsHeldToThePresentOnesAndOnlyAnOwnerOverridesThem() {
        team.sign(1, VISITORS + "tag staff =");

        ExpectationGuard.require(broken("default allow"), team.snapshot(2), true);
        assertThatThrownBy(() -> ExpectationGuard.require(broken("default allow"), team.snapshot(3), true))
                .hasMessageContaining("Only an owner");
    }

    @Test
    void aTrialDoesNotHideWhatHoldsAfterIt() {
        team.sign(1, VISITORS + "tag staff =");
        team.signApart(1, "deny all to all", 60_000).run();

        assertThat(ExpectationGuard.breaches(
                        team.mesh.preview(1, List.of()),
                        List.of(new Prospect("it", team.mesh.id(1), List.of("staff", "visitors"))),
                        team.mesh.now()))
                .hasSize(1);
    }

    @Test
    void aPlainMembersOwnLinesHoldUpNoOwner() {
        team.mesh.signOwnRules(3, "#weft: expect " + team.mesh.id(3) + " reaches all");

        assertThat(broken("deny laptop to all")).isEmpty();
    }
}
