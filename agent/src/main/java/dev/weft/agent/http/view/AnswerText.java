package dev.weft.agent.http.view;

import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.StatusJson;

/** Formats responses the way the commands print them. */
public interface AnswerText {
    /**
     * @param width terminal width in characters
     * @param colour whether the terminal supports colour
     */
    String of(StatusJson status, int width, boolean colour);

    /** Formats the member list for a terminal of the given width. */
    String of(MembersJson members, int width, boolean colour);
}
