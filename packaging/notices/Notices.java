import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes the licence notices and the list of libraries that a program's jar carries. Maven runs it before it packs the
 * jar.
 *
 * <p>Arguments: the project's root, Maven's local repository, the program's class path, the folder to write to.
 */
final class Notices {
    private static final Pattern LEGAL_FILE =
            Pattern.compile("(?i)(?!.*\\.class$).*(licen[cs]e|notice|copying).*(?<!/)");
    private static final String RULE = "=".repeat(100);
    private static final String INTRODUCTION = """
            Weft is under the Apache License 2.0, the first text below. It bundles these libraries, some of them in part and none of
            them changed. Their sources are published on Maven Central under the names given here.

            """;

    private record Library(Path jar, String group, String artifact, String version) {
        static Library at(Path repository, Path jar) {
            Path folder = repository.relativize(jar).getParent();
            return new Library(
                    jar,
                    folder.getParent().getParent().toString().replace(File.separatorChar, '.'),
                    folder.getParent().getFileName().toString(),
                    folder.getFileName().toString());
        }

        String name() {
            return group + ":" + artifact + ":" + version;
        }
    }

    private record Terms(String group, String licence, String authors, List<String> files) {
        static Terms parse(String line) {
            List<String> fields = List.of(line.split(" \\| "));
            return new Terms(fields.get(0), fields.get(1), fields.get(2), fields.subList(3, fields.size()));
        }

        boolean cover(Library library) {
            return (library.group() + ".").startsWith(group + ".");
        }
    }

    public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
        Path root = Path.of(arguments[0]);
        Path here = root.resolve("packaging/notices");
        List<Terms> known = Files.readAllLines(here.resolve("libraries")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Terms::parse)
                .toList();
        StringBuilder notices = new StringBuilder(INTRODUCTION);
        StringBuilder table = new StringBuilder();
        Map<String, List<String>> usersOfText = new LinkedHashMap<>();
        add(usersOfText, Files.readString(root.resolve("LICENSE")), "Weft, and every library marked Apache-2.0");
        for (Library library : libraries(Path.of(arguments[1]), arguments[2])) {
            Terms terms = known.stream()
                    .filter(each -> each.cover(library))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("the licence of " + library.name()
                            + " is unknown: add a line to packaging/notices/libraries"));
            Map<String, String> texts = legalFiles(library.jar());
            for (String file : terms.files()) {
                texts.put(file, Files.readString(here.resolve(file)));
            }
            if (texts.isEmpty() && !terms.licence().equals("Apache-2.0")) {
                throw new IllegalStateException(library.name()
                        + " carries no licence text: put it into packaging/notices and name it in the file libraries");
            }
            texts.forEach((file, text) -> add(usersOfText, text, library.name() + " (" + file + ")"));
            notices.append("  %s\n      %s, by %s\n".formatted(library.name(), terms.licence(), terms.authors()));
            String hash = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(library.jar())));
            table.append(String.join(
                            "\t",
                            library.group(),
                            library.artifact(),
                            library.version(),
                            terms.licence(),
                            hash,
                            terms.authors()))
                    .append('\n');
        }
        usersOfText.forEach((text, users) ->
                notices.append("\n%s\n%s\n%s\n\n%s\n".formatted(RULE, String.join("\n", users), RULE, text)));
        Path output = Files.createDirectories(Path.of(arguments[3]));
        Files.writeString(output.resolve("THIRD-PARTY-NOTICES.txt"), notices);
        Files.writeString(output.resolve("libraries.tsv"), table);
    }

    /** Leaves out Weft's own modules, which are in the repository too once somebody has installed them. */
    private static List<Library> libraries(Path repository, String classPath) {
        return Pattern.compile(File.pathSeparator)
                .splitAsStream(classPath)
                .sorted()
                .map(Path::of)
                .filter(jar -> jar.startsWith(repository))
                .map(jar -> Library.at(repository, jar))
                .filter(library -> !library.group().equals("dev.weft"))
                .toList();
    }

    private static Map<String, String> legalFiles(Path jar) throws IOException {
        Map<String, String> texts = new LinkedHashMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (LEGAL_FILE.matcher(entry.getName()).matches()) {
                    texts.put(
                            entry.getName(),
                            new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return texts;
    }

    private static void add(Map<String, List<String>> usersOfText, String text, String user) {
        usersOfText
                .computeIfAbsent(text.replace("\r", "").stripTrailing(), any -> new ArrayList<>())
                .add(user);
    }
}
