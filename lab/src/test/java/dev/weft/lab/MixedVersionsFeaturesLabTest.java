package dev.weft.lab;

import static dev.weft.lab.Office.OWNER;
import static dev.weft.lab.Office.ROUTER;
import static dev.weft.lab.Office.SERVER;
import static dev.weft.lab.Office.SPARE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An {@link Office} whose node3 runs version 0.4, which lacks later features of rules and names. */
@Tag("lab")
@Timeout(400)
@LongForm
class MixedVersionsFeaturesLabTest {
    @Test
    void version04IsNamedAndGoesOnEnforcingWhatItKnows(@TempDir Path scratch) throws IOException {
        try (Office office = new Office("features04", scratch, new Launcher(EarlierVersion.weft("0.4")))) {
            readsTheLinesBesideExpectationsAndUntags(office);
            ignoresTheDomainAliasesAndDnsServers(office);
        }
    }

    private static void readsTheLinesBesideExpectationsAndUntags(Office office) {
        office.applyRules(
                OWNER, "tag staff =", "allow tag:staff to node1", "allow node2 to node3", "expect node2 reaches node3");
        office.joinSpare(office.type(OWNER, "weft invite --tag staff"), "laptop");
        office.awaitReach(SPARE, office.address(OWNER));

        assertThat(office.type(OWNER, "weft tag set laptop")).contains("upgrade Weft on node3", "waiting for: node3");

        office.awaitClosed(SPARE, office.address(OWNER));
        office.awaitClosed(SPARE, office.address(SERVER));
        office.awaitReach(ROUTER, office.address(SERVER));
    }

    private static void ignoresTheDomainAliasesAndDnsServers(Office office) {
        for (String line :
                List.of("domain set home.internal", "name add photos --to node3", "dns add office.internal node2")) {
            assertThat(office.type(OWNER, "weft " + line)).containsPattern("too old.*: node3\\.");
        }
        office.settle();

        assertThat(office.type(ROUTER, "weft ping photos.home.internal && weft explain node2 --to photos --exit-code"))
                .contains(office.address(SERVER));
        assertThat(office.get(SERVER, "/v1/ledger?kind=stated").toString())
                .contains("cannot read (domain)", "cannot read (name)", "cannot read (dns)");
        assertThat(office.list(SERVER, "names")).isEmpty();
        assertThat(office.type(SERVER, "cat /etc/hosts"))
                .contains("node1.weft")
                .doesNotContain("photos", "home.internal");
        office.type(OWNER, "weft rules apply --override " + office.network.file("deny node2 to node3"));
        office.awaitClosed(ROUTER, office.address(SERVER));
    }
}
