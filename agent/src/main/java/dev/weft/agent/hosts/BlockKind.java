package dev.weft.agent.hosts;

import java.util.regex.Pattern;

/** The files in which each network has a block, and the only lines that such a block may hold. */
enum BlockKind {
    HOSTS("[0-9a-fA-F.:]{2,45}( NAME){1,2}"),
    KNOWN_HOSTS("NAME,NAME " + HostKeys.TYPE + " " + HostKeys.KEY.pattern()),
    /** Never taken from the agent, but derived from the other two. */
    SSH_CONFIG("Match host [a-z0-9.-]+|    HostKeyAlias NAME|" + DomainLines.KEY_FILES);

    private final Pattern line;

    BlockKind(String line) {
        this.line = Pattern.compile(line.replace("NAME", "[a-z0-9.-]{1,200}\\." + HostNames.DOMAIN));
    }

    boolean allows(String text) {
        return line.matcher(text.stripTrailing()).matches();
    }
}
