package dev.weft.agent.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.config.SettingsFile;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaced files keep their SELinux label. A kernel without SELinux stores labels too, but only for root. */
@Tag("lab")
class SecurityLabelTest {
    private static final String LABEL = "system_u:object_r:net_conf_t:s0";

    private final ProcessRunner runner = ProcessRunner.local();
    /** Given on standard input, because root without capabilities cannot enter a user's private checkout. */
    private final String script = Files.readString(Path.of("../agent/src/main/dist/names"));

    private final Path wanted;
    private final Path hosts;
    private final Path settings;
    private final Object inode;
    private final List<String> helper;

    SecurityLabelTest(@TempDir Path folder) throws IOException {
        wanted = Files.writeString(folder.resolve("hosts"), Samples.NETWORK + "\n10.86.0.2 nas.weft\n");
        hosts = Files.writeString(folder.resolve("etc-hosts"), "127.0.0.1 localhost\n");
        settings = Files.writeString(folder.resolve("weft.toml"), "hostsFile = \"" + hosts + "\"\n");
        inode = Files.getAttribute(hosts, "unix:ino");
        helper = List.of("perl", "-", folder.toString(), settings.toString());
        runner.run(List.of("chcon", LABEL, hosts.toString(), settings.toString()));
    }

    private void assertLabelled(Path file, String content) {
        assertThat(file).content().contains(content);
        assertThat(runner.run(List.of("stat", "--printf=%C", file.toString()))).isEqualTo(LABEL);
    }

    @Test
    void commandKeepsItAndReplacesAtomically() throws Exception {
        MachineNames.apply(wanted, hosts, new ShortNames(Set.of()), DomainConsent.NONE, runner, done -> {});
        assertLabelled(hosts, "nas.weft");
        assertThat(Files.getAttribute(hosts, "unix:ino")).isNotEqualTo(inode);
    }

    @Test
    void helperKeepsItAndReplacesAtomically() throws IOException {
        runner.run(helper, script);
        assertLabelled(hosts, "nas.weft");
        assertThat(Files.getAttribute(hosts, "unix:ino")).isNotEqualTo(inode);
    }

    @Test
    void helperKeepsItWithoutCapabilitiesAsInItsUnit() {
        runner.withPrefix(List.of("setpriv", "--bounding-set=-all", "--inh-caps=-all"))
                .run(helper, script);
        assertLabelled(hosts, "nas.weft");
    }

    @Test
    void settingsKeepIt() throws IOException {
        SettingsFile.read(settings).with(ConfigKey.MTU.key(), 1300).save();
        assertLabelled(settings, "1300");
    }
}
