package dev.weft.agent.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.testing.Samples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The unit's helper does to the files and to systemd-resolved what {@code weft hosts --apply} does. */
@Timeout(120)
class NamesHelperTest {
    private static final String ID = Samples.NETWORK.toString();
    private static final String BEFORE = "127.0.0.1 localhost\n";
    private static final String NAS = "10.86.0.2 nas.weft nas.lab.weft\n";
    private static final String KEY = "a.weft,a.lab.weft ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI" + "A".repeat(43) + "\n";

    private final Path folder;
    private final Path run;
    private final Path hosts;
    private final Path keys;
    private final Path sshConfig;
    private final Path settings;
    private final Path busctl;
    private final Path calls;

    NamesHelperTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        run = Files.createDirectory(folder.resolve("run"));
        hosts = Files.writeString(folder.resolve("hosts"), BEFORE);
        keys = Files.createDirectory(folder.resolve("ssh")).resolve("weft_known_hosts");
        sshConfig = keys.resolveSibling("weft_config");
        settings = folder.resolve("weft.toml");
        calls = folder.resolve("calls");
        settle("shortNames = [\"nas\", 'web'] # \"bank\"\n");
        // Interface 2 is the uplink, 3 another VPN with its own server, and 12 the mesh.
        busctl = Files.writeString(folder.resolve("busctl"), """
                #!/bin/sh
                case $2,${4##*/},$6 in
                    call,*) echo "$*" >>"${0%/*}/calls" ;;
                    *,_33,DNSEx) echo 'a(iayqs) 1 2 4 10 1 0 1 0 ""' ;;
                    *,DNSEx) echo 'a(iayqs) 0' ;;
                    *,DNS) echo 'a(iiay) 2 2 2 4 192 168 1 1 3 2 4 10 1 0 1' ;;
                    *,_32,DefaultRoute) echo 'b true' ;;
                    *,_32,DNSSEC) echo 's "allow-downgrade"' ;;
                    *,_33,DNSSEC) echo 's "yes"' ;;
                    *) echo 's "no"' ;;
                esac
                """);
        Files.setPosixFilePermissions(busctl, PosixFilePermissions.fromString("rwx------"));
    }

    private void settle(String more) throws IOException {
        Files.writeString(settings, "hostsFile = \"" + hosts + "\"\n" + more);
    }

    private int helper() throws Exception {
        ProcessBuilder builder = new ProcessBuilder("src/main/dist/names", run.toString(), settings.toString());
        builder.environment().put("PATH", folder + ":/usr/bin:/bin");
        builder.environment().put("LC_ALL", "C");
        Process process = builder.redirectErrorStream(true).start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .as("a warning of Perl")
                .doesNotContain("dist/names line");
        return process.waitFor();
    }

    private int command() {
        CommandRunner bus = new CommandRunner() {
            @Override
            public String run(List<String> command, String input) {
                return ProcessRunner.local()
                        .run(Stream.concat(
                                        Stream.of(busctl.toString()),
                                        command.stream().skip(1))
                                .toList());
            }

            @Override
            public boolean has(String program) {
                return true;
            }
        };
        AgentConfig config = AgentConfigReader.read(settings, "host");
        try {
            MachineNames.apply(
                    run.resolve("hosts"),
                    hosts,
                    new ShortNames(config.shortNames()),
                    new DomainConsent(config.acceptDomains(), config.declineDomains()),
                    bus,
                    done -> {});
            return 0;
        } catch (HostsException e) {
            return 1;
        }
    }

    private List<String> outcome(int code) throws IOException {
        List<String> outcome = new ArrayList<>(List.of(Integer.toString(code)));
        for (Path file : List.of(hosts, keys, sshConfig, calls)) {
            outcome.add(Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "missing");
        }
        return outcome;
    }

    /** Runs both from the same beginning, and returns the exit code. */
    private int both(String before) throws Exception {
        List<List<String>> outcomes = new ArrayList<>();
        for (boolean isHelper : List.of(false, true)) {
            Files.writeString(hosts, before, StandardCharsets.ISO_8859_1);
            Files.deleteIfExists(keys);
            Files.deleteIfExists(sshConfig);
            Files.deleteIfExists(calls);
            outcomes.add(outcome(isHelper ? helper() : command()));
            if (Files.exists(sshConfig)) {
                // ssh refuses to run if a user cannot read this file, or others can write it.
                assertThat(Files.getPosixFilePermissions(sshConfig))
                        .isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));
            }
        }
        assertThat(outcomes.get(1)).as(before).isEqualTo(outcomes.get(0));
        return Integer.parseInt(outcomes.get(0).get(0));
    }

    private void leave(String file, String text) throws IOException {
        Files.writeString(run.resolve(file), text, StandardCharsets.ISO_8859_1);
    }

    @Test
    void editedHostsFilesComeOutAlike() throws Exception {
        String begin = "# weft " + ID + " begin%s (names of its members; the agent replaces these lines)";
        List<String> pieces = List.of(
                begin.formatted(""),
                begin.formatted(" after an unended line"),
                "# weft " + ID + " end",
                "# weft other end",
                "10.86.0.2 nas.old.internal # weft " + ID,
                "10.87.0.2 Web.home.internal # weft other",
                NAS.strip(),
                NAS.strip() + " nas",
                NAS.strip() + " bank",
                "192.0.2.1\tNAS # web",
                "# caf\u00e9",
                "");
        List<String> ends = List.of("\n", "\n", "\n", "\r\n", " \n", "");
        List<String> wishes = List.of("", NAS, NAS + "fd00::2 web.weft\n10.86.0.3 bank.weft\n");
        Random random = new Random(1);
        for (int round = 0; round < 120; round++) {
            StringBuilder before = new StringBuilder();
            for (int line = random.nextInt(9); line > 0; line--) {
                before.append(pieces.get(random.nextInt(pieces.size()))).append(ends.get(random.nextInt(ends.size())));
            }
            leave("hosts", ID + (round % 2 == 0 ? "\n" : " home.internal\n") + wishes.get(round % wishes.size()));
            assertThat(both(before.toString())).isZero();
        }
    }

    @Test
    void anythingButNamesOfTheMeshIsRefusedAndHoldsNothingElseBack() throws Exception {
        leave("known_hosts", ID + "\n" + KEY);
        for (String text : List.of(
                "",
                "office\n" + NAS,
                ID + " bank.example home.internal\n" + NAS,
                ID + " *.internal\n" + NAS,
                ID + " 0.2.1\n" + NAS,
                ID + " " + "a.".repeat(123) + "internal\n" + NAS,
                ID + " home.internal\n10.86.1.1 bank.example # weft " + ID + "\n",
                ID.substring(0, 25) + "b\n" + NAS,
                ID + "\n10.86.1.1 bank.example\n",
                ID + "\n10.86.1.1 nas.weft nas\n",
                ID + "\n10.86.1.1 a.weft\rbank.example\n",
                ID + "\n10.86.1.1 a.weft\0\n",
                ID + "\n10.86.1.1 \u00e9.weft\n",
                ID + "\n" + NAS + "\n",
                ID + "\n" + NAS.repeat(WantedNames.MAX_BYTES / NAS.length() + 1))) {
            leave("hosts", text);
            assertThat(both(BEFORE)).isOne();
            assertThat(hosts).hasContent(BEFORE);
            assertThat(keys).content().contains(KEY);
        }
        leave("hosts", ID + "\n");
        for (String line : List.of("@cert-authority " + KEY, KEY.replace("a.weft", "*.weft"), NAS)) {
            leave("known_hosts", ID + "\n" + line);
            assertThat(both(BEFORE)).isOne();
            assertThat(keys).doesNotExist();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            home.example.org   |                    |                 | false | false
            home.example.org   | "home.example.org" | "."             | true  | true
            home.example.org   | "example.org", "." |                 | true  | true
            home.example.org   | "."                |                 | true  | false
            home.example.org   | "."                | "example.org"   | false | false
            myhome.example.org | "home.example.org" |                 | false | false
            example.org        | "home.example.org" |                 | false | false
            home.internal      |                    |                 | true  | false
            home.internal      | "home.internal"    |                 | true  | true
            home.internal      |                    | "home.internal" | false | false
            google.internal    |                    |                 | false | false
            internal           |                    |                 | false | false
            .                  | "."                |                 | false | false
            """)
    void domainNeedsRootsConsentWhateverTheAgentAsks(
            String domain, @Nullable String accepted, @Nullable String declined, boolean hasName, boolean hasKey)
            throws Exception {
        settle("acceptDomains = [%s] # \"org\"\ndeclineDomains = [%s]"
                .formatted(Objects.toString(accepted, ""), Objects.toString(declined, "")));
        leave("hosts", ID + " " + domain + "\n10.86.0.1 a.weft a.lab.weft\n");
        leave("known_hosts", ID + "\n" + KEY);

        assertThat(both(BEFORE)).isZero();
        assertThat(hosts).content().contains(" a.weft ");
        assertThat(Files.readString(hosts).contains("10.86.0.1 a." + domain + " "))
                .isEqualTo(hasName);
        assertThat(Files.exists(sshConfig)).isEqualTo(hasKey);
    }

    @Test
    void nameInASharedDomainStaysWithTheFirstNetwork() throws Exception {
        settle("acceptDomains = [\"home.internal\"]");
        String other = "10.87.0.1 a.home.internal # weft " + "a".repeat(26) + "\n";
        leave("hosts", ID + " home.internal\n10.86.0.1 a.weft\n" + NAS);
        leave("known_hosts", ID + "\n" + KEY + KEY.replace("a.", "nas."));

        assertThat(both(other)).isZero();
        assertThat(hosts).content().startsWith(other).containsOnlyOnce(" a.home.internal");
        assertThat(sshConfig)
                .content()
                .containsOnlyOnce("Match")
                .contains(" nas.home.internal\n    HostKeyAlias nas.lab.weft\n");

        leave("hosts", ID + "\n");
        assertThat(helper()).isZero();
        assertThat(hosts).hasContent(other);
        assertThat(sshConfig).doesNotExist();
    }

    @Test
    void nameThatIsTooLongForDnsIsLeftOut() throws Exception {
        String domain = "x.".repeat(120) + "xx.internal";
        leave("hosts", ID + " " + domain + "\n10.86.0.1 a.weft\n10.86.0.2 bb.weft\n");

        assertThat(both(BEFORE)).isZero();
        assertThat(hosts).content().contains(" a." + domain).doesNotContain(" bb.x");
    }

    @Test
    void linksPipesAndFoldersOfTheAgentAreNotRead() throws Exception {
        Files.createSymbolicLink(run.resolve("hosts"), Files.writeString(folder.resolve("other"), ID + "\n" + NAS));
        ProcessRunner.local().run(List.of("mkfifo", run.resolve("known_hosts").toString()));
        Files.createDirectory(run.resolve("resolver"));

        assertThat(both(BEFORE)).isZero();
        assertThat(hosts).hasContent(BEFORE);
    }

    @Test
    void resolverIsRegisteredAlike() throws Exception {
        for (String wish : List.of("12 10.86.0.1 lab false\n", "12 fd00:0:0:0:0:0:0:1 lab true\n")) {
            leave("resolver", wish);
            assertThat(both(BEFORE)).isZero();
            assertThat(Files.readAllLines(calls)).hasSize(6);
        }
        assertThat(calls).content().contains("SetLinkDNSSEC is 12 allow-downgrade");
        for (String wish : List.of(
                "",
                "3 10.86.0.1 lab false",
                "12 10.86.0.1 lab false --help",
                "-1 10.86.0.1 a false",
                "2 dns.example a false",
                "2 10.86.0.256 a false",
                "2 10.86.0.1 a.example false")) {
            leave("resolver", wish);
            assertThat(both(BEFORE)).isOne();
            assertThat(calls).doesNotExist();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            example.net | false | 2 weft a.internal               | a.internal true
            example.org | false | 3 weft a.internal b.example.org | b.example.org true
            .           | true  | 3 weft a.internal b.example.org | b.example.org true . true
            """)
    void resolverGetsOnlyTheDomainsThatRootAccepts(String accepted, boolean getsAll, String unsigned, String last)
            throws Exception {
        settle("acceptDomains = ['" + accepted + "']");
        leave("resolver", "12 10.86.0.1 lab false . a.internal b.example.org\n");

        assertThat(both(BEFORE)).isZero();
        assertThat(calls).content().contains("DefaultRoute ib 12 " + getsAll, "ias 12 " + unsigned + "\n", last + "\n");
    }

    @Test
    void fileKeepsItsLinkAndRightsAndIsLeftAloneWhenRightOrLocked() throws Exception {
        Path real = Files.move(hosts, folder.resolve("real"));
        Files.createSymbolicLink(hosts, real);
        Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-rw-r--"));
        Path lock = Files.createFile(folder.resolve(".real.weft"));
        leave("hosts", ID + "\n" + NAS);
        leave("known_hosts", ID + "\n" + KEY);
        assertThat(helper()).isOne();
        assertThat(real).hasContent(BEFORE);

        Files.setLastModifiedTime(lock, FileTime.fromMillis(0));
        assertThat(helper()).isZero();
        assertThat(real).content().contains("nas.lab.weft nas\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
                .isEqualTo("rw-rw-r--");
        assertThat(lock).doesNotExist();

        Files.setLastModifiedTime(real, FileTime.fromMillis(0));
        leave("known_hosts", ID + "\n");
        assertThat(helper()).isZero();
        assertThat(Files.getLastModifiedTime(real).toMillis()).isZero();
        assertThat(keys).doesNotExist();
    }

    @Test
    void settingsAreReadAlikeOrLeftToTheCommand() throws Exception {
        leave("hosts", ID + "\n" + NAS);
        for (String more : List.of(
                Files.readString(Path.of("src/main/dist/weft.toml")).replaceAll("(?m)^hostsFile.*", ""),
                "# shortNames = [\"nas\"]\nrelay = true\r\nmtu = 1_400\n",
                "shortNames = [\n  \"web\", # \"nas\"\n]\n",
                "name = '''a'''\nendpoints = [\"[2001:db8::1]:1\"]\nshortNames=['nas']")) {
            settle(more);
            assertThat(both(BEFORE)).as(more).isZero();
        }
        settle("rules = \"\"\"\nshortNames = [\"nas\"]\n\"\"\"\n");
        assertThat(helper()).isZero();
        assertThat(hosts).content().contains(NAS);

        Files.writeString(hosts, BEFORE);
        for (String more : List.of(
                "\"shortNames\" = [\"nas\"]",
                "shortNames = [\"n\\u0061s\"]",
                "shortNames = [\"localhost\"]",
                "acceptDomains = [\"Example.org.\"]",
                "declineDomains = \"home.internal\"",
                "hostsFile = \"off\"")) {
            settle(more);
            assertThat(helper()).as(more).isEqualTo(3);
        }
        Files.writeString(settings, "hostsFile = 'off'\n");
        assertThat(helper()).isZero();
        assertThat(hosts).hasContent(BEFORE);
    }
}
