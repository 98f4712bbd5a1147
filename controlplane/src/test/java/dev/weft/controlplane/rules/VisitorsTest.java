package dev.weft.controlplane.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VisitorsTest {
    private final Tree tree = new Tree().add("cloud", null).add("home", "cloud");

    private Incoming intoHome() {
        return tree.rulebook().into(Tree.id("home"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            default allow; allow home to cloud                                   | all
            allow all to all                                                     | none
            deny cloud to home port 22                                           | none
            allow from:internet to home port 443                                 | 443
            allow from:internet to cloud; allow all to home                      | none
            allow from:internet to all port 22,443; deny all to home port 22     | 443
            allow from:internet to all port 22,443; deny from:internet to all:22 | 443
            """)
    void onceRulesApplyOnlyALineOfTheirOwnAdmitsThem(String rules, String ports) {
        tree.says("cloud", rules.split("; ", -1));

        assertThat(AccessDifference.text(intoHome().from(Visitors.ID))).isEqualTo(ports);
    }

    @Test
    void theirLineGrantsMembersNothingAndAMembersNameGrantsThemNothing() {
        tree.add("internet", "cloud")
                .says("cloud", "allow internet to home port 22", "allow from:internet to home:443");

        assertThat(tree.ports("internet", "home")).isEqualTo("22");
        assertThat(intoHome().from(Visitors.ID)).hasToString("443");
    }

    @Test
    void theSettingsCanAdmitThem() {
        OwnRules own = new OwnRules(List.of("from:internet port 443"), List.of());
        Rulebook rulebook = tree.rulebook()
                .with(own.resolve(tree.view(), Tree.id("home"), Map.of()).rules());

        assertThat(rulebook.into(Tree.id("home")).from(Visitors.ID)).hasToString("443");
    }

    /** Else the table would go on refusing them after the trial. */
    @Test
    void aTrialThatShutsOutOnlyThemMakesADifference() {
        Incoming free = intoHome();
        tree.says("cloud", "allow all to all");

        assertThat(intoHome().acceptsSameAs(free)).isFalse();
    }

    @Test
    void expectationsCoverThem() {
        tree.says(
                "cloud",
                "allow all to all",
                "allow from:internet to home port 443",
                "expect from:internet reaches home port 443",
                "expect from:internet never reaches cloud",
                "expect from:internet never reaches home");

        assertThat(new Expectations(tree.view(), tree.rulebook(), Tree.id("cloud"), List.of()).breaches())
                .extracting(Expectations.Breach::example)
                .containsExactly("from:internet reaches home on port 443");
    }

    @Test
    void thePreviousVersionReadsTheirLineAsOneAboutAMemberThatIsGone() {
        String typed = "allow from:internet to home port 443\n";
        String signed = SignedText.write(tree.rulebook().parse(typed, Tree.id("cloud"), tree.view()), tree.view());

        assertThat(signed).startsWith("allow aaaaaaaaaaaaaaaaaaaaaaaaae to " + Tree.id("home") + " port 443\n");
        assertThat(new MemberNames(tree.view()).write(RuleFile.parseSigned(signed)))
                .startsWith(typed);
    }

    @ParameterizedTest
    @CsvSource({"allow internet to home, from:internet", "allow home to from:internet, route:exit"})
    void aWrongWordIsAnsweredWithTheRightOne(String line, String word) {
        assertThatThrownBy(() -> tree.says("cloud", line)).hasMessageContaining(word);
    }
}
