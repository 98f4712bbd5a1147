package dev.weft.agent.truth;

/**
 * A statement that broke a rule.
 *
 * @param text who said what, and when
 */
public record Falsehood(String rule, String text) {
    @Override
    public String toString() {
        return "FALSE " + rule + ": " + text;
    }
}
