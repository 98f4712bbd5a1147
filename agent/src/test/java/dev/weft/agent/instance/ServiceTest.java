package dev.weft.agent.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceTest {
    private final List<String> commands = new ArrayList<>();
    private String shown = "";
    private String log = "";

    private final Service service = new Service("office", new CommandRunner() {
        @Override
        public String run(List<String> command, String input) {
            commands.add(String.join(" ", command));
            if (command.get(0).equals("journalctl")) {
                if (log.isEmpty()) {
                    throw new MachineException(command + " failed");
                }
                return log;
            }
            return command.contains("show") ? shown : "";
        }

        @Override
        public boolean has(String program) {
            return true;
        }
    });

    @Test
    void serviceWithAQueuedStartHasNotEnded() {
        shown = "Job=17\nActiveState=inactive\nSubState=dead\n";
        assertThat(service.state().hasEnded()).isFalse();
        shown = "ActiveState=activating\nSubState=start\n";
        assertThat(service.state().hasEnded()).isFalse();
        shown = "ActiveState=active\nSubState=running\n";
        assertThat(service.state().isReady()).isTrue();
    }

    @Test
    void failedOrRestartingServiceHasEnded() {
        shown = "ActiveState=failed\nSubState=failed\n";
        assertThat(service.state().hasEnded()).isTrue();
        shown = "ActiveState=activating\nSubState=auto-restart\n";
        assertThat(service.state().hasEnded()).isTrue();
        assertThat(service.state().isReady()).isFalse();
    }

    @Test
    void startDoesNotWaitForAPendingAutoRestart() {
        shown = "ActiveState=activating\nSubState=auto-restart\n";
        service.start();
        assertThat(commands)
                .filteredOn(command -> !command.contains("show"))
                .containsExactly(
                        "systemctl --quiet enable weft@office",
                        "systemctl --quiet stop weft@office",
                        "systemctl --quiet start --no-block weft@office");
    }

    @Test
    void failureReasonIsTheProgramsLastErrorLine() {
        log =
                "weft: the old reason\nts=x level=error event=odd\nweft: port 51820 is taken\nMain process exited, code=exited\n";
        assertThat(service.exitReason()).isEqualTo("port 51820 is taken");
        log = "Starting\nts=x level=error event=odd\nts=x level=info event=fine\n";
        assertThat(service.exitReason()).isEqualTo("ts=x level=error event=odd");
        log = "";
        assertThat(service.exitReason()).isEmpty();
    }
}
