package dev.weft.agent.http.view;

import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.StatusJson;
import org.jspecify.annotations.Nullable;

/** Formats responses the way the commands print them. */
public interface AnswerText {
    /**
     * @param members given for the summary, null for the details
     * @param withSudo whether the reader needs sudo for the remedies
     * @param width terminal width in characters
     * @param colour whether the terminal supports colour
     */
    String of(StatusJson status, @Nullable MembersJson members, boolean withSudo, int width, boolean colour);

    /** Formats the member list for a terminal of the given width. */
    String of(MembersJson members, int width, boolean colour);
}
