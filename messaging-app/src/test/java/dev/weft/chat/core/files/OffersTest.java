package dev.weft.chat.core.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.GroupBody;
import dev.weft.chat.conversation.Origin;
import dev.weft.chat.text.FileLink;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.Author;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OffersTest {
    private static ConversationItem.Group message(Author author, String text) {
        return new ConversationItem.Group(
                0,
                author.write(1, new GroupBody(0, List.of(), text).encode()),
                text,
                0,
                0,
                Origin.LIVE,
                author.id,
                0,
                false);
    }

    @Test
    void anotherMemberCannotUndoADeletionThatArrivedBeforeItsMessage() {
        Author author = new Author(new StandInCrypto(), new Random(1));
        Author other = new Author(new StandInCrypto(), new Random(2));
        Offers offers = new Offers(other.id, (room, member, time) -> false);
        String link = new FileLink("secret.txt", "ab".repeat(32), 10).toString();
        ConversationItem.Group original = message(author, link);
        String deletion = "> alpha (" + original.id().shortText() + "): secret.txt\n✕ taken back";
        offers.takeBack(message(author, deletion));
        offers.takeBack(message(other, deletion));
        assertThat(offers.add(original)).isEmpty();
        assertThat(offers.add(message(author, link))).as("a new offer").hasSize(1);
    }
}
