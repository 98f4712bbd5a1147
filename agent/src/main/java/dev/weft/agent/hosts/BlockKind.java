package dev.weft.agent.hosts;

import java.util.regex.Pattern;

/** The files in which each network has a block, and the only lines that such a block may hold. */
enum BlockKind {
    HOSTS("[0-9a-fA-F.:]{2,45}( NAME){1,2}"),
    KNOWN_HOSTS("NAME,NAME " + HostKeys.TYPE + " " + HostKeys.KEY.pattern());

    private final Pattern line;

    BlockKind(String line) {
        this.line = Pattern.compile(line.replace("NAME", "[a-z0-9.-]{1,200}\\." + HostNames.DOMAIN));
    }

    boolean allows(String text) {
        return line.matcher(text.stripTrailing()).matches();
    }
}
