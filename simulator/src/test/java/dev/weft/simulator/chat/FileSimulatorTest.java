package dev.weft.simulator.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.ChatCore;
import dev.weft.chat.core.files.FileState;
import dev.weft.chat.core.step.FileLimits;
import dev.weft.chat.text.FileLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** File transfer with broken connections, full disks and one chat that serves corrupt data. */
@Tag("slow")
class FileSimulatorTest {
    private static final int SEEDS = 50;
    private static final int MAX_BYTES = 400_000;

    private final Map<FileId, byte[]> sent = new TreeMap<>();
    private SplittableRandom random = new SplittableRandom();
    private Circle circle = Circle.of();
    private List<Circle.Chat> chats = List.of();

    private void begin(long seed, FileLimits limits) {
        random = new SplittableRandom(seed);
        circle = Circle.of("alpha", "beta", "gamma", "liar");
        chats = List.copyOf(circle.chats.values());
        sent.clear();
        for (Circle.Chat chat : chats) {
            chat.disk = new FileDisk();
            chat.config = chat.config.withFiles(limits);
            restart(chat, false);
        }
        disk(circle.get("liar")).lies = true;
        circle.pass(5_000);
    }

    private static FileDisk disk(Circle.Chat chat) {
        return java.util.Objects.requireNonNull(chat.disk);
    }

    private void restart(Circle.Chat chat, boolean losesPower) {
        chats.forEach(other -> circle.disconnect(chat, other));
        chat.core = new ChatCore(chat.config, chat.identity, Circle.CRYPTO, random.split(), chat.store, circle.time());
        disk(chat).restarted(chat.core.files(), losesPower, circle.time());
        chat.roster(chats.toArray(Circle.Chat[]::new));
    }

    private void join(Circle.Chat one, Circle.Chat two) {
        if (!one.equals(two) && !one.others.containsValue(two)) {
            circle.join(one, two);
        }
    }

    private Circle.Chat any() {
        return chats.get(random.nextInt(chats.size()));
    }

    private FileLink offer(Circle.Chat from, int bytes) {
        byte[] content = new byte[bytes];
        random.nextBytes(content);
        FileId file = FileDisk.idOf(content);
        sent.put(file, content);
        disk(from).whole.put(file, content);
        from.core.files().added(file, bytes, circle.time());
        FileLink link = new FileLink("a file", file.hex(), bytes);
        circle.say(from, "see " + link);
        return link;
    }

    private void harm() {
        switch (random.nextInt(7)) {
            case 0 -> circle.disconnect(any(), any());
            case 1 -> restart(any(), random.nextBoolean());
            case 2 -> disk(any()).isFull = true;
            case 3 -> {
                Circle.Chat from = chats.get(random.nextInt(3));
                if (sent.size() < 6 && from.core.view().isReady()) {
                    offer(from, random.nextInt(MAX_BYTES));
                }
            }
            default -> join(any(), any());
        }
        circle.pass(random.nextInt(1, 4_000));
    }

    @Test
    void everyChatGetsEveryFileAndClaimsOnlyThoseItHas() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            begin(seed, FileLimits.DEFAULT);
            circle.maxDeliveries = 40;
            for (int step = 0; step < 40; step++) {
                harm();
                checkClaims("seed " + seed + ", step " + step);
            }
            circle.maxDeliveries = Integer.MAX_VALUE;
            chats.forEach(chat -> disk(chat).isFull = false);
            chats.forEach(one -> chats.forEach(two -> join(one, two)));
            circle.pass(120_000);
            for (Circle.Chat chat : chats) {
                assertThat(disk(chat).whole.keySet())
                        .as("seed %d: files of %s", seed, chat.name)
                        .containsExactlyElementsOf(sent.keySet());
            }
            checkClaims("seed " + seed + " at the end");
        }
    }

    /** Checks that every reported holder of a file has it, byte for byte. */
    private void checkClaims(String when) {
        for (Circle.Chat chat : chats) {
            for (ConversationItem item : chat.store.all(Scope.GROUP)) {
                if (item instanceof ConversationItem.Group group) {
                    chat.store.evidence(group.id()).stream()
                            .filter(line -> line.what() == Evidence.What.FILE_STORED)
                            .forEach(line -> assertThat(disk(byId(line)).whole.get(new FileId(line.detail())))
                                    .as(when)
                                    .isEqualTo(sent.get(new FileId(line.detail()))));
                }
            }
        }
    }

    private Circle.Chat byId(Evidence line) {
        return chats.stream()
                .filter(chat -> chat.id().equals(line.peer()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void largeFileIsFetchedOnlyOnRequestAndWithinTheQuota() {
        begin(1, new FileLimits(1_000, 300_000));
        Circle.Chat alpha = circle.get("alpha");
        Circle.Chat beta = circle.get("beta");
        join(alpha, beta);
        FileId large = new FileId(offer(alpha, 200_000).hash());
        FileId small = new FileId(offer(alpha, 500).hash());
        circle.pass(1_000);
        assertThat(beta.core.files().state(small).kind()).isEqualTo(FileState.Kind.HERE);
        assertThat(beta.core.files().state(large).kind()).isEqualTo(FileState.Kind.OFFERED);
        assertThat(beta.core.files().want(large, circle.time())).isEmpty();
        circle.carryOut(beta);
        circle.pass(1_000);
        assertThat(beta.core.files().state(large)).isEqualTo(new FileState(FileState.Kind.HERE, 200_000, ""));
        disk(alpha).whole.clear();
        FileId tooMuch = new FileId(offer(alpha, 150_000).hash());
        assertThat(beta.core.files().want(tooMuch, circle.time())).contains("--files-total");
    }

    private List<String> holders(Circle.Chat author, FileId file) {
        ConversationItem.Group message = (ConversationItem.Group) author.store.all(Scope.GROUP).stream()
                .filter(ConversationItem.Group.class::isInstance)
                .findFirst()
                .orElseThrow();
        return Evidence.holders(author.store.evidence(message.id()), file).stream()
                .map(peer -> chats.stream()
                        .filter(chat -> chat.id().equals(peer))
                        .findFirst()
                        .orElseThrow()
                        .name)
                .toList();
    }

    private Circle.Chat beginAroundAlpha() {
        begin(1, FileLimits.DEFAULT);
        Circle.Chat alpha = circle.get("alpha");
        join(alpha, circle.get("beta"));
        join(alpha, circle.get("gamma"));
        return alpha;
    }

    @Test
    void removedFileStaysRemovedAndWithdrawnFileIsDeletedEverywhere() {
        Circle.Chat alpha = beginAroundAlpha();
        Circle.Chat beta = circle.get("beta");
        Circle.Chat gamma = circle.get("gamma");
        FileId file = new FileId(offer(alpha, 100_000).hash());
        circle.pass(1_000);
        assertThat(holders(alpha, file)).containsExactlyInAnyOrder("beta", "gamma");
        assertThat(beta.core.files().forget(file)).isTrue();
        circle.carryOut(beta);
        circle.pass(1_000);
        assertThat(disk(beta).whole).isEmpty();
        assertThat(holders(alpha, file)).containsExactly("gamma");
        restart(beta, false);
        join(alpha, beta);
        circle.pass(5_000);
        assertThat(beta.core.files().state(file).kind()).isEqualTo(FileState.Kind.REMOVED);
        assertThat(beta.core.files().want(file, circle.time())).isEmpty();
        circle.carryOut(beta);
        circle.pass(1_000);
        assertThat(holders(alpha, file)).containsExactlyInAnyOrder("beta", "gamma");
        circle.disconnect(alpha, gamma);
        String reference = alpha.id().shortText() + "/1";
        circle.say(beta, "> alpha (" + reference + "): see\n✕ taken back");
        circle.pass(1_000);
        assertThat(disk(alpha).whole).as("only the author can delete a message").containsKey(file);
        circle.say(alpha, "> alpha (" + reference + "): see\n✕ taken back");
        circle.pass(1_000);
        assertThat(disk(alpha).whole).isEmpty();
        assertThat(disk(beta).whole).isEmpty();
        assertThat(disk(gamma).whole)
                .as("the holder that has not seen the deletion")
                .containsKey(file);
        restart(alpha, false);
        join(alpha, gamma);
        circle.pass(15_000);
        assertThat(disk(gamma).whole).isEmpty();
        assertThat(holders(alpha, file)).isEmpty();
        assertThat(gamma.core.files().want(file, circle.time())).contains("no message offers");
    }

    @Test
    void aPeerThatHasAFileFromElsewhereIsNoHolderOfADirectMessage() {
        Circle.Chat alpha = beginAroundAlpha();
        Circle.Chat gamma = circle.get("gamma");
        FileLink link = offer(alpha, 100);
        circle.pass(1_000);
        ConversationItem.Direct direct = circle.sendDirect(alpha, gamma, link.toString());
        circle.pass(1_000);
        assertThat(Evidence.holders(alpha.store.evidence(direct.id()), new FileId(link.hash())))
                .containsExactly(gamma.id());
    }

    @Test
    void peerCannotFetchAFileThatWasNotOfferedToIt() {
        Circle.Chat alpha = beginAroundAlpha();
        Circle.Chat beta = circle.get("beta");
        Circle.Chat gamma = circle.get("gamma");
        byte[] secret = {1, 2, 3};
        FileId file = FileDisk.idOf(secret);
        disk(alpha).whole.put(file, secret);
        alpha.core.files().added(file, 3, circle.time());
        String link = new FileLink("key", file.hex(), 3).toString();
        circle.sendDirect(alpha, beta, link);
        circle.say(gamma, "I guessed " + link);
        circle.pass(10_000);
        assertThat(disk(beta).whole).containsKey(file);
        assertThat(disk(gamma).whole).isEmpty();
        assertThat(new ArrayList<>(alpha.others.values())).contains(gamma);
    }
}
