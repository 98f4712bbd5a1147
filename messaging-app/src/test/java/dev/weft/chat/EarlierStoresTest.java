package dev.weft.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.core.ChatCore;
import dev.weft.chat.core.step.ChatConfig;
import dev.weft.chat.store.StoreOracles;
import dev.weft.chat.store.sqlite.SqliteChatStore;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.time.Moment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stores that released versions wrote open whole, and their messages can be erased. */
class EarlierStoresTest {
    private static final Path STATES = Path.of("../agent/src/test/resources/dev/weft/agent");

    private final Crypto crypto = new BouncyCastleCrypto();
    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir
    Path state;

    @ParameterizedTest
    @ValueSource(strings = {"0.1", "0.2", "0.3", "0.4", "0.5", "0.6", "0.7", "0.8"})
    void ownMessagesAreErasedAndTheOthersStay(String version) throws Exception {
        for (String name : List.of("chat.db", "identity.key", "seal.key", "network")) {
            Path copy = Files.copy(STATES.resolve("state-" + version + "/weft-chat/" + name), state.resolve(name));
            Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
        }
        try (StateFolder folder = StateFolder.lock(state)) {
            ChatIdentity identity = folder.identity(crypto, random);
            NetworkId network = folder.network().orElseThrow();
            try (SqliteChatStore store = SqliteChatStore.open(folder.store(), network, identity.chatId())) {
                List<Message> before = store.containing(List.of(""), 100).stream()
                        .map(Message.class::cast)
                        .toList();
                assertThat(before)
                        .hasSize(version.equals("0.1") ? 3 : 5)
                        .anyMatch(message -> message.author().equals(identity.chatId()));
                long wallMillis = before.get(0).writtenAtMillis();
                ChatCore core = new ChatCore(
                        ChatConfig.defaults(network), identity, crypto, random, store, new Moment(0, wallMillis));
                store.write(core.takeStep().writes());

                for (Message message : before) {
                    boolean isOwn = message.author().equals(identity.chatId());
                    if (isOwn) {
                        core.composer(new Moment(20_000, wallMillis + 20_000)).delete(message);
                        store.write(core.takeStep().writes());
                    }
                    assertThat(((Message) store.item(message.id()).orElseThrow()).text())
                            .isEqualTo(isOwn ? Stubs.textFor(message.text()) : message.text());
                }

                for (Message message : before) {
                    if (message.author().equals(identity.chatId())) {
                        assertThat(ErasureTest.filesWith(message.text(), state))
                                .as(message.text())
                                .isEmpty();
                    }
                }
                StoreOracles.checkFeeds(version, store, author -> true);
            }
        }
    }
}
