package dev.weft.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.core.frame.Frame;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class IntakePauseTest {
    private final IntakePause pause = new IntakePause();

    private void saw(Frame.Kind kind, long nowMillis) {
        pause.saw(new byte[] {(byte) kind.type}, nowMillis);
    }

    @Test
    void onlyAMessageToAllBeginsAPause() {
        saw(Frame.Kind.HAVE, 0);
        assertThat(pause.leftMillis(0)).isZero();
        saw(Frame.Kind.LIVE, 100);
        saw(Frame.Kind.HAVE, 120);
        assertThat(pause.leftMillis(150)).isEqualTo(IntakePause.PAUSE_MILLIS - 50);
        assertThat(pause.leftMillis(100 + IntakePause.PAUSE_MILLIS)).isZero();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"LIVE", "HAVE", "STORED"})
    void anExchangeIsNotSlowedDownByMessagesToAll(Frame.Kind kind) {
        saw(kind, 0);
        saw(Frame.Kind.LIVE, IntakePause.EXCHANGE_MILLIS - 1);
        assertThat(pause.leftMillis(IntakePause.EXCHANGE_MILLIS - 1)).isZero();
        assertThat(pause.leftMillis(IntakePause.EXCHANGE_MILLIS)).isPositive();
    }
}
