package dev.weft.agent.truth;

/**
 * A statement that broke a rule.
 *
 * @param speaker the member that made it
 * @param subject the member that it is about, or else the speaker
 * @param millis when it was made
 * @param aboutMillis the time that it is about, or else that at which it was made
 * @param text who said what, and when
 */
public record Falsehood(String rule, int speaker, int subject, long millis, long aboutMillis, String text) {
    @Override
    public String toString() {
        return "FALSE " + rule + ": " + text;
    }
}
