package dev.weft.agent.http.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.program.json.Json;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** After an upgrade, the commands meet an agent that has not been restarted yet. */
class OlderAnswersTest {
    @Test
    void notesOfVersion06HaveNoRemarks() throws IOException {
        byte[] dns = "{\"domains\": [], \"notes\": [\"one\"]}".getBytes(UTF_8);
        byte[] domain = "{\"domain\": \"home.internal\", \"accepted\": false, \"notes\": [\"one\"]}".getBytes(UTF_8);

        assertThat(Json.read(dns, DnsJson.class).remarks()).isEmpty();
        assertThat(Json.read(domain, DomainJson.class).remarks()).isEmpty();
    }
}
