package dev.weft.chat.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupBodyTest {
    @Test
    void longTextEncodesCanonicallyAndTheOldFormStillDecodes() throws MalformedException {
        for (int length : new int[] {1, 23, 24, 255, 256, 3_996, 3_997, 4_000}) {
            String text = "x".repeat(length);
            GroupBody body = new GroupBody(5, List.of(), text);
            byte[] encoded = body.encode();
            // Definite and shortest length, as RFC 8949 wants it: array, number, empty array, text.
            int head = length < 24 ? 1 : length < 256 ? 2 : 3;
            assertThat(encoded).hasSize(3 + head + length);
            assertThat(encoded[3] & 0xff).isEqualTo(length < 24 ? 0x60 + length : length < 256 ? 0x78 : 0x79);
            assertThat(GroupBody.decode(encoded)).isEqualTo(body);
            byte[] former = CborWriter.write(writer ->
                    writer.array(3).number(5).array(0).end().legacyText(text).end());
            assertThat(GroupBody.decode(former)).isEqualTo(body);
            assertThat(former.length == encoded.length).isEqualTo(length <= 3_996);
        }
    }
}
