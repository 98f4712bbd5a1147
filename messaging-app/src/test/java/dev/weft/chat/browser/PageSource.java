package dev.weft.chat.browser;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds constructs that are banned from a page's source, so that text is never interpreted and nothing is loaded from
 * other origins.
 */
public final class PageSource {
    /** APIs that turn text into markup or code. */
    private static final Pattern PARSES = Pattern.compile(
            "innerHTML|outerHTML|insertAdjacentHTML|document\\.write|DOMParser|createContextualFragment|\\beval\\(|new Function");

    private static final Pattern INLINE = Pattern.compile("<script(?![^>]*src=)|<style|\\sstyle=|\\son[a-z]+=");
    private static final Pattern ELSEWHERE = Pattern.compile(
            "(src|href)=\"(?!/(?!/))|url\\(|@import|from '(?!\\./)|https?:(?!//www\\.w3\\.org/2000/svg)");

    private PageSource() {}

    public static List<String> offences(String text) {
        return Stream.of(PARSES, INLINE, ELSEWHERE)
                .flatMap(pattern -> pattern.matcher(text).results())
                .map(MatchResult::group)
                .toList();
    }
}
