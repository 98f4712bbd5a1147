package dev.weft.agent.testing;

import dev.weft.agent.os.CommandRunner;
import java.util.List;
import java.util.Map;

/** Programs that are installed, each by what it prints. */
public record PrintingRunner(Map<String, String> outputs) implements CommandRunner {
    @Override
    public String run(List<String> command, String input) {
        return outputs.getOrDefault(String.join(" ", command), "");
    }

    @Override
    public boolean has(String program) {
        return outputs.keySet().stream().anyMatch(command -> command.startsWith(program + " "));
    }
}
