package dev.weft.agent.hook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.program.json.Json;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The expected forms are those of each service's documentation. */
class WebhookFormatTest {
    private static final String HOSTILE = "@everyone <!channel> ``` & \"x\"";

    private static JsonNode body(WebhookFormat format) throws IOException {
        return Json.tree(format.request(new WebhookFormat.Message("office", "home", List.of(HOSTILE)))
                .body());
    }

    @ParameterizedTest
    @CsvSource({
        "https://ntfy.example.org/my-mesh, ntfy",
        "http://ann:pw@10.86.0.2:8080/mesh?priority=4, ntfy",
        "https://push.example.org/message?token=AbC.d, gotify",
        "https://example.org/gotify/message?token=AbC, gotify",
        "https://hooks.slack.com/services/T000/B000/XXXX, slack",
        "https://discord.com/api/webhooks/1234/a-b_c, discord",
        "https://discord.com/api/webhooks/1234/a-b_c/slack, json",
        "https://chat.example.org/hooks/3kjyt6ruf7gn8p1hq5xwzc9ebo, mattermost",
        "https://home.example.org/api/webhook/weft, json"
    })
    void addressSuggestsItsFormat(String url, String format) {
        assertThat(Webhook.parse(url, null).format().word()).isEqualTo(format);
    }

    @Test
    void namesStayTextAndMentionNobody() throws IOException {
        assertThat(body(WebhookFormat.SLACK).get("text").asString())
                .endsWith("@everyone &lt;!channel&gt; ``` &amp; \"x\"");
        assertThat(body(WebhookFormat.SLACK).get("mrkdwn").asBoolean(true)).isFalse();
        assertThat(body(WebhookFormat.DISCORD).get("allowed_mentions")).hasToString("{\"parse\":[]}");
        for (String block : List.of(
                body(WebhookFormat.DISCORD).get("content").asString(),
                body(WebhookFormat.MATTERMOST).get("text").asString())) {
            assertThat(block).matches("```\n[^`]*@everyone[^`]*\n```");
        }
        assertThat(body(WebhookFormat.GOTIFY).get("message").asString()).isEqualTo(HOSTILE);
        assertThat(body(WebhookFormat.JSON).at("/alerts/0").asString()).isEqualTo(HOSTILE);
    }

    @Test
    void longestMessageFitsDiscord() throws IOException {
        List<String> lines = List.of(
                "x".repeat(WebhookFormat.MAX_TEXT_BYTES), EventMessage.HIDDEN + "s".repeat(63), EventMessage.ALONE);
        String body = WebhookFormat.DISCORD
                .request(new WebhookFormat.Message("n".repeat(63), "m".repeat(63), lines))
                .body();

        assertThat(Json.tree(body).get("content").asString()).hasSizeLessThanOrEqualTo(2_000);
    }
}
