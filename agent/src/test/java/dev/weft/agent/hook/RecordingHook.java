package dev.weft.agent.hook;

import dev.weft.agent.os.Clock;
import java.util.function.Consumer;

/** The real hook, with a program that only notes its input. */
public final class RecordingHook {
    private RecordingHook() {}

    public static EventHook into(Consumer<String> inputs) {
        return new EventHook(
                new Starter() {
                    @Override
                    public boolean isFree() {
                        return true;
                    }

                    @Override
                    public void start(EventMessage message) {
                        inputs.accept(message.json());
                    }
                },
                Clock.system());
    }
}
