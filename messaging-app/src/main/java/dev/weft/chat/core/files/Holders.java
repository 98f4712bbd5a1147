package dev.weft.chat.core.files;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.controlplane.time.Moment;
import java.util.Collection;
import java.util.List;

/** Tracks which peers advertise which complete, verified files. */
final class Holders {
    private final CoreContext context;
    private final Connections connections;
    private final Offers offers;

    Holders(CoreContext context, Connections connections, Offers offers) {
        this.context = context;
        this.connections = connections;
        this.offers = offers;
    }

    /** Advertises the local files that the connection's peer is allowed to have. */
    void advertiseAll(Connection connection, Collection<FileId> here) {
        List<FileId> listed = here.stream()
                .filter(file -> offers.isFor(file, connection.peer))
                .limit(ChatLimits.MAX_FILES_PER_FRAME)
                .toList();
        if (!listed.isEmpty()) {
            context.send(connection, new Frame.Files(listed));
        }
    }

    /** Advertises a file that is now available here. */
    void advertise(FileId file) {
        connections.all().forEach(connection -> advertiseAll(connection, List.of(file)));
    }

    /** Tells front ends to refresh the messages that offer a file. */
    void changed(FileId file) {
        Offers.Offered offered = offers.get(file);
        if (offered != null) {
            offered.messages().keySet().forEach(id -> context.outbox.notice(new Notice.FileMoved(id)));
        }
    }

    /** Tells peers that a file is no longer here. */
    void reportGone(FileId file) {
        Offers.Offered offered = offers.get(file);
        if (offered != null) {
            connections.all().forEach(connection -> reportGone(connection, List.of(offered)));
        }
    }

    /** Reports removed files that the peer may believe are still here. */
    void reportGone(Connection connection, Collection<Offers.Offered> gone) {
        List<FileId> listed = gone.stream()
                .filter(offered -> !offers.readBy(offered, connection.peer).isEmpty())
                .map(Offers.Offered::file)
                .limit(ChatLimits.MAX_FILES_PER_FRAME)
                .toList();
        if (!listed.isEmpty()) {
            context.send(connection, new Frame.FilesGone(listed));
        }
    }

    void peerRemoved(Connection from, List<FileId> files, Moment now) {
        for (FileId file : files) {
            Offers.Offered offered = offers.get(file);
            from.files.remove(file);
            if (offered != null) {
                offered.messages().keySet().stream()
                        .filter(message -> isHolder(message, file, from))
                        .forEach(message -> note(message, Evidence.What.FILE_REMOVED, file, from, now));
            }
        }
    }

    private boolean isHolder(MessageId message, FileId file, Connection peer) {
        return Evidence.holders(context.store.evidence(message), file).contains(peer.peer);
    }

    void said(Connection from, List<FileId> files, Moment now) {
        for (FileId file : files) {
            Offers.Offered offered = offers.get(file);
            boolean isNew = from.files.size() < Offers.MAX_OFFERED && from.files.add(file);
            if (isNew && offered != null) {
                // A peer that may not read a message has the file from elsewhere.
                offers.readBy(offered, from.peer).forEach(message -> stored(message, file, from, now));
            }
        }
    }

    /** Peers may have advertised the file before the message that offers it arrived. */
    void offered(Offers.Offered offered, Moment now) {
        for (Connection connection : connections.all()) {
            if (connection.files.contains(offered.file())
                    && offers.readBy(offered, connection.peer).contains(offered.newest())) {
                stored(offered.newest(), offered.file(), connection, now);
            }
        }
    }

    private void stored(MessageId message, FileId file, Connection from, Moment now) {
        if (!isHolder(message, file, from)) {
            note(message, Evidence.What.FILE_STORED, file, from, now);
        }
    }

    /** Stored with the message, so that it stays known while the peer is offline. */
    private void note(MessageId message, Evidence.What what, FileId file, Connection from, Moment now) {
        context.evidence(message, what, now, from.peer, from.id, file.hex());
        context.outbox.notice(new Notice.FileMoved(message));
    }
}
