package dev.weft.chat;

import dev.weft.chat.agent.AgentLink;
import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.core.Announcement;
import dev.weft.chat.files.FileFolder;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** A running chat; starts and stops its parts in order. Thread-safe. */
public final class ChatDaemon implements AutoCloseable {
    private final StateFolder folder;
    private final ChatIdentity identity;
    private final ChatLoop loop;
    private final AgentLink link;

    private ChatDaemon(StateFolder folder, ChatIdentity identity, ChatLoop loop, AgentLink link) {
        this.folder = folder;
        this.identity = identity;
        this.loop = loop;
        this.link = link;
    }

    /**
     * Starts the chat. If the agent is not running yet, the chat waits for it in the background.
     *
     * @throws ChatException when the state folder is in use
     * @throws dev.weft.controlplane.feed.StoreException when the store cannot be used
     * @throws dev.weft.controlplane.identity.KeyFileException when the keys cannot be used
     */
    public static ChatDaemon start(ChatSettings settings) {
        Crypto crypto = new BouncyCastleCrypto();
        RandomGenerator random = Entropy.secure();
        StateFolder folder = StateFolder.lock(settings.stateFolder());
        try {
            ChatIdentity identity = folder.identity(crypto, random);
            ChatLoop loop = new ChatLoop(settings, folder, identity, crypto);
            AgentLink link = new AgentLink(
                    settings.agentSocket(), view -> MemberMapper.offer(crypto, identity, settings.port(), view), loop);
            loop.start();
            link.start();
            return new ChatDaemon(folder, identity, loop, link);
        } catch (RuntimeException e) {
            folder.close();
            throw e;
        }
    }

    /** The locally stored files; available even while the chat restarts. */
    public FileFolder files() {
        return loop.files();
    }

    public NodeId chatId() {
        return identity.chatId();
    }

    /**
     * Runs an inquiry. The future can fail with {@code ChatRefusedException} or {@link ChatException}; anything else is
     * a bug.
     */
    public <T> CompletableFuture<T> ask(Inquiry<T> inquiry) {
        return loop.ask(inquiry);
    }

    /** Those of the members whose chat the access rules keep apart from this one. Waits for the agent. */
    public Set<NodeId> blocked(List<NodeId> among) {
        return link.blocked(Announcement.SERVICE, among);
    }

    /** Sets the only listener, replacing the previous one. */
    public void listen(ChatListener listener) {
        loop.listen(listener);
    }

    /** Blocks until the chat fails fatally. */
    public void awaitBreakdown() throws InterruptedException {
        loop.awaitBreakdown();
    }

    /** Shuts down cleanly. The service stays announced, because this chat is expected to come back. */
    @Override
    public void close() {
        link.close();
        loop.stop();
        folder.close();
    }
}
