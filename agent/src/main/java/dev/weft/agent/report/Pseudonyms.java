package dev.weft.agent.report;

import dev.weft.agent.finding.Code;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.step.RetentionConfig;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Learns what people have named, and replaces that and the public addresses, the same way throughout a text. */
public final class Pseudonyms {
    private static final Pattern PART = Pattern.compile("[\\p{L}\\p{N}]+");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}](?:[\\p{L}\\p{N}_.-]*[\\p{L}\\p{N}])?");
    private static final Pattern LABEL_OR_WORD = Pattern.compile(Labels.FORM + "|" + WORD);
    private static final Pattern DOMAIN = Pattern.compile("(?i).+\\.(?!weft$)([a-z]{2,}|xn--.+)");

    /** Files and log events have dots too, so a domain that nothing has named is known by its ending. */
    private static final Pattern COMMON_DOMAIN = Pattern.compile(
            "(?i).+\\.(?!(db|sh|so|gz|up|go|js|md|io)$)([a-z]{2}|com|net|org|edu|gov|info|biz|dev|app|xyz|box|lan|local|internal|arpa)|(?!java).+\\.io");

    /** Where a text itself shows that a word is a name. */
    private static final Pattern NAMED = Pattern.compile(
            "(?:\\b(?:name|former|host|peer)(?:=\"?|\":\")|/home/|tag:|(?:https?|wss?)://(?:<hidden>@)?|(?<![\\w.-])(?=[\\w-]+\\.weft(?!\\.?\\w)))("
                    + WORD + ")");

    /** The log calls a newcomer by its short id, which has to stay. */
    private static final Pattern SHORT_ID = Pattern.compile("\\b([a-z2-7]{8})/1\\b");

    private static final Pattern WHOLE_ID = Pattern.compile("\\b([a-z2-7]{8})[a-z2-7]{18}\\b");
    private static final Pattern DATED_LINE = Pattern.compile("(?m)^(?:ts=|\\{\"ts\":\")?(\\d{4}-[\\d-]+T[\\d:]+)");
    private static final int MAX_NAME_CHARACTERS = 253;

    /** A name such as "relay" tells nothing, and the sentences that it would garble would give it away. */
    private static final Set<String> OWN_WORDS = Stream.concat(
                    Arrays.stream(Code.values()).map(code -> code.word() + " " + code.cause() + " " + code.advice()),
                    Stream.of(
                            "localhost none default local main all allow deny accept drop group tag expect service port ping tcp udp icmp chat true false off auto linux debian ubuntu dev"))
            .flatMap(text -> PART.matcher(plain(text)).results())
            .map(MatchResult::group)
            .collect(Collectors.toUnmodifiableSet());

    private final Set<String> names = new HashSet<>();
    private final Set<String> domains = new HashSet<>();
    private final Labels labels = new Labels();

    /** The end of a log for which the ledger still has all names, so that they can be replaced. */
    public static String recent(String log, Instant now) {
        String oldest =
                now.minusMillis(RetentionConfig.DEFAULT.retentionMillis()).toString();
        Matcher line = DATED_LINE.matcher(log);
        while (line.find()) {
            if (line.group(1).compareTo(oldest) > 0) {
                return log.substring(line.start());
            }
        }
        return line.reset().find() ? "" : log;
    }

    /** Takes each word of the text for a name or a domain. */
    public void learn(String text) {
        words(text)
                .map(word -> word.replaceFirst("\\.weft$", ""))
                .filter(word -> !OWN_WORDS.contains(word) && !word.matches("[\\d.-]+|weft-.*"))
                .forEach(word -> (DOMAIN.matcher(word).matches() ? domains : names).add(word));
    }

    /** Takes every word of the text for a name, apart from Weft's own, numbers and addresses. */
    public void learnAll(String text) {
        learnWithoutAddresses(text.replaceAll("[_.-]", " "));
    }

    /** Takes the names in all entries, also those of members and guests that are gone. */
    public void learn(LedgerCopy ledger) {
        learn(ledger.view().networkName());
        ledger.view().members().forEach(member -> member.terms().tags().forEach(this::learn));
        ledger.view()
                .rules()
                .forEach(rules -> learnWithoutAddresses(rules.text().replaceAll("#.*", "")));
        for (Entry entry : ledger.entries()) {
            Event event = EventCodec.decode(entry);
            if (event instanceof Event.Announced announced) {
                learn(announced.name());
                for (Service service : announced.services()) {
                    learn(service.name());
                    service.attributes().values().forEach(this::learnDomains);
                }
            } else if (event instanceof Event.Stated stated) {
                learnDomains(stated.key() + " " + stated.fields().values());
                if (stated.byOwners()) {
                    learnWithoutAddresses(stated.key() + " " + stated.fields().getOrDefault("tags", ""));
                }
            }
        }
    }

    /** Takes the names in a settings file, which may be invalid. */
    public void learnSettings(String text) {
        String values = text.replaceAll("#.*", "").replaceAll("[\"']/[^\"'\\n]*", "");
        learnDomains(values);
        Pattern.compile("(?i)\\b(?:name|shortNames|\\w+Domains|onEventUser|allow|deny)\\s*=\\s*(\\[[^]]*|.*)")
                .matcher(values)
                .results()
                .forEach(found -> learn(found.group(1)));
    }

    private void learnWithoutAddresses(String text) {
        learn(text.replaceAll("\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:]*", " "));
    }

    private void learnDomains(String text) {
        words(text).filter(DOMAIN.asMatchPredicate()).forEach(domains::add);
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(found -> plain(found.group()));
    }

    private static String plain(String word) {
        return word.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the text with labels such as {@code <name-1>}, and with short ids. */
    public String replace(String text) {
        String rest = PublicAddresses.replace(WHOLE_ID.matcher(text).replaceAll("$1"), labels);
        Set<String> ids =
                SHORT_ID.matcher(rest).results().map(found -> found.group(1)).collect(Collectors.toSet());
        NAMED.matcher(rest)
                .results()
                .map(found -> found.group(1))
                .filter(name -> !ids.contains(name))
                .forEach(this::learn);
        return Labels.replace(LABEL_OR_WORD, rest, word -> word.startsWith("<") ? word : label(word));
    }

    private String label(String word) {
        String plain = plain(word);
        boolean isDomain = plain.contains(".")
                && (COMMON_DOMAIN.matcher(plain).matches() || domains.stream().anyMatch(plain::contains));
        return isDomain ? labels.of("domain", plain) : withoutNames(word);
    }

    /** A name may be a part of a word, as in {@code wg-office} or {@code nas.weft}. The longest one counts. */
    private String withoutNames(String word) {
        List<MatchResult> parts = PART.matcher(word).results().toList();
        StringBuilder result = new StringBuilder();
        int done = 0;
        for (int first = 0; first < parts.size(); first++) {
            int start = parts.get(first).start();
            int end = parts.subList(first, parts.size()).stream()
                    .mapToInt(MatchResult::end)
                    .takeWhile(each -> each - start <= MAX_NAME_CHARACTERS)
                    .filter(each -> names.contains(plain(word.substring(start, each))))
                    .max()
                    .orElse(start);
            if (start >= done && end > start) {
                result.append(word, done, start).append(labels.of("name", plain(word.substring(start, end))));
                done = end;
            }
        }
        return result + word.substring(done);
    }
}
