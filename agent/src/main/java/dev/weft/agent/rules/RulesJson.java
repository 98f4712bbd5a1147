package dev.weft.agent.rules;

import java.util.List;

/**
 * The access rules in force. Members are identified as in rules: by name, or by id if the name is ambiguous.
 *
 * @param rules by author
 * @param trouble why this machine does not enforce the rules that bind it; empty if it does
 * @param open members that are bound by rules but do not report enforcing them
 * @param unconfirmed the ids of the members that have not confirmed these rules, those that are offline included
 * @param version that of the rules which this machine replaces when it signs
 */
public record RulesJson(
        List<SignedJson> rules, String trouble, List<String> open, List<String> unconfirmed, String version) {
    /**
     * One author's rules.
     *
     * @param id 26 characters
     * @param author the author's name
     * @param entry the ledger entry that holds the rules; empty for rules from this machine's settings
     * @param since when the rules were signed (RFC 3339); empty for rules from the settings
     * @param trialSecondsLeft the time until the rules expire; 0 if they are not on trial
     * @param binds the members whose incoming traffic the rules govern
     * @param text the lines
     * @param self whether these are the rules that this machine replaces when it signs
     * @param network whether these are the network's rules, which any owner can replace and which outlast their signer
     * @param notes where the rules do less, or more, than their lines suggest
     */
    public record SignedJson(
            String id,
            String author,
            String entry,
            String since,
            long trialSecondsLeft,
            List<String> binds,
            String text,
            boolean self,
            boolean network,
            List<String> notes) {}
}
