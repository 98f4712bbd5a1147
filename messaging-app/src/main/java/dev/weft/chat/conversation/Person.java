package dev.weft.chat.conversation;

import dev.weft.chat.conversation.ChatRefusedException.Reason;
import dev.weft.chat.text.Mentions;
import dev.weft.controlplane.identity.NodeId;
import java.text.Normalizer;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * A user of one or more machines, according to the signed claims of all of them.
 *
 * @param name as written after {@code @}
 * @param machines their chat ids
 */
public record Person(String name, Set<NodeId> machines) {
    public Person {
        machines = Collections.unmodifiableSet(new TreeSet<>(machines));
    }

    /** Normalizes and validates a typed name. */
    public static String nameOf(String typed) throws ChatRefusedException {
        String name = Normalizer.normalize(typed, Normalizer.Form.NFC).strip().replaceFirst("^" + Mentions.SIGN, "");
        if (!isName(name)) {
            throw new ChatRefusedException(
                    Reason.EMPTY,
                    "a person's name must be 1 to " + ChatLimits.MAX_PERSON_NAME_CHARACTERS
                            + " letters, digits and '-', and not 'all' or 'everyone'");
        }
        return name;
    }

    /** Whether the name is valid: a mention of it must address this person and nobody else. */
    public static boolean isName(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return name.codePointCount(0, name.length()) <= ChatLimits.MAX_PERSON_NAME_CHARACTERS
                && Mentions.fits(name)
                && lower.length() == name.length()
                && !Mentions.isEverybody(lower);
    }
}
