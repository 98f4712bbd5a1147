package dev.weft.agent.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a report hides and shortens. */
class ReportTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            203.0.113.7:51820, 203.0.113.70/24, 203.0.113.7. | <ipv4-1>:51820, <ipv4-2>/24, <ipv4-1>.
            [2001:db8::7]:1 2001:DB8:0:0:0:0:0:7:51820 | [<ipv6-1>]:1 <ipv6-1>:51820
            64:ff9b::cb00:7107 fe80::1ff:fe23:4567%eth0 | <ipv6-1> <link-local-1>%eth0
            52:54:00:12:34:56 enx525400123456 | <mac-1> enx<mac-1>
            10.86.0.1 fd00::1 ::/0 128.0.0.0/1 11:07:00 | 10.86.0.1 fd00::1 ::/0 128.0.0.0/1 11:07:00
            nas NAS.weft wg-nas nas-two nasty relay | <name-1> <name-1>.weft wg-<name-1> <name-2> nasty relay
            a.firm.example other.de ledger.db hook.failed | <domain-1> <domain-2> ledger.db hook.failed
            attic left, name=attic /home/zoë/bin | <name-1> left, name=<name-1> /home/<name-2>/bin
            name=esnri6ib cause=esnri6ib/1 | name=esnri6ib cause=esnri6ib/1
            """)
    void theSameThingGetsTheSameLabel(String text, String expected) {
        Pseudonyms names = new Pseudonyms();
        names.learn("nas nas-two relay firm.example");
        assertThat(names.replace(text)).isEqualTo(expected);
    }

    @Test
    void aHugeLogIsCutBetweenWords(@TempDir Path folder) throws IOException {
        Path log = Files.writeString(
                folder.resolve("log"),
                "first\n" + "a whole line\n".repeat(50_000) + "last " + "x".repeat(Sections.MAX_LINE_CHARACTERS));
        Sections sections = new Sections(Exception::toString);
        sections.add("log", () -> MachineSurvey.endOf(log));
        assertThat(sections.text())
                .startsWith("\n== log\na whole line\n")
                .contains("lines are left out")
                .endsWith("last …\n")
                .hasLineCount(Sections.MAX_LINES + 3);
    }

    /** RFC 4291 makes the first two of the hardware address 52:54:00:ab:cd:ef, and the third of its own half. */
    @Test
    void addressesThatContainAHardwareAddressAreReplaced() {
        assertThat(new Pseudonyms()
                        .replace("fd12:3456:789a:1:5054:ff:feab:cdef/64 [FD12::5054:00FF:FEAB:CDEF]:51820"
                                + " ff02::1:ffab:cdef fd12:3456:789a:1::/64 fd12::7 ff02::1"))
                .isEqualTo("<ipv6-1>/64 [<ipv6-2>]:51820 <ipv6-3> fd12:3456:789a:1::/64 fd12::7 ff02::1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ts=%s.000Z event=x", "{\"ts\":\"%s.000Z\"}", "%s+0000 weft[1]: x"})
    void aLogBeginsWhereTheLedgerStillHasItsNames(String form) {
        Instant now = Instant.parse("2027-01-10T12:00:00Z");
        String old = form.formatted("2027-01-03T11:00:00") + "\n  quokka is gone\n";
        String recent = form.formatted("2027-01-03T13:00:00") + "\n  so is wombat\n";

        assertThat(Pseudonyms.recent(old + recent, now)).isEqualTo(recent);
        assertThat(Pseudonyms.recent(old, now)).isEmpty();
    }
}
