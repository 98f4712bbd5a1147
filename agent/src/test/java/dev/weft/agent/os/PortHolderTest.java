package dev.weft.agent.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PortHolderTest {
    private static final String NAMED = """
            UNCONN 0 0 0.0.0.0:51820 0.0.0.0:* users:(("dnsmasq",pid=12,fd=4),("dnsmasq",pid=12,fd=5))
            UNCONN 0 0 [::]:51820 [::]:* users:(("nc",pid=13,fd=4))
            """;
    private static final String NAMELESS = "UNCONN 0 0 0.0.0.0:51820 0.0.0.0:*\n";

    private final Map<String, String> answers = new HashMap<>();
    private final PortHolder holder = new PortHolder(new CommandRunner() {
        @Override
        public String run(List<String> command, String input) {
            String answer = answers.get(command.get(0));
            if (answer == null) {
                throw new ProgramMissingException(command.get(0));
            }
            return answer;
        }

        @Override
        public boolean has(String program) {
            return answers.containsKey(program);
        }
    });

    @Test
    void programsAreNamedOnce() {
        answers.put("ss", NAMED);
        assertThat(holder.ofUdp(51820, "wg0")).contains("dnsmasq (process 12) and nc (process 13)");
    }

    @Test
    void aSocketWithoutAProgramMayBeAnotherWireGuardInterface() {
        answers.put("ss", NAMELESS);
        assertThat(holder.ofUdp(51820, "wg0")).contains(PortHolder.SOMEBODY);
        answers.put("wg", "wg0\t51820\nwg1\t51821\noffice\t51820\n");
        assertThat(holder.ofUdp(51820, "wg0")).contains("the WireGuard interface office");
    }

    @Test
    void freePortOrMissingOutputYieldsNoHolder() {
        assertThat(holder.ofUdp(51820, "wg0")).isEmpty();
        answers.put("ss", "\n");
        assertThat(holder.ofUdp(51820, "wg0")).isEmpty();
        assertThat(holder.ofTcp(51822)).isEmpty();
    }
}
