package dev.weft.chat.core.files;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.core.files.FileState.Kind;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.text.FileLink;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Transfers files directly from the peers that have them to the peers they were offered to. A receiver requests pieces
 * in order from any peer that advertises the file, and resumes after an interruption. It advertises the file itself
 * once the hash is verified.
 */
public final class FileExchange {
    static final int MAX_DOWNLOADS = 2;
    /** The most concurrent piece reads for one connection. */
    static final int MAX_READS = 2 * Download.MAX_WINDOW;

    static final long SILENCE_MILLIS = 15_000;
    static final long RETRY_MILLIS = 30_000;
    private static final long PROGRESS_PERIOD_MILLIS = 500;

    private final CoreContext context;
    private final Connections connections;
    private final Offers offers;
    private final Holders holders;
    /** Complete local files, with their sizes. */
    private final Map<FileId, Long> here = new TreeMap<>();

    /** Files that the user removed. */
    private final Set<FileId> unwanted = new TreeSet<>();

    private final Map<FileId, Download> downloads = new LinkedHashMap<>();

    /** The messages with files that the current step has erased. */
    private final Set<MessageId> withdrawn = new HashSet<>();

    private List<FileWork> work = new ArrayList<>();

    /** @param readers decides who may read a room's messages */
    public FileExchange(CoreContext context, Connections connections, Readers readers) {
        this.context = context;
        this.connections = connections;
        this.offers = new Offers(context.self, readers);
        this.holders = new Holders(context, connections, offers);
        offers.load(context.store);
    }

    /** Returns the pending disk operations. */
    public List<FileWork> takeWork() {
        List<FileWork> taken = work;
        work = new ArrayList<>();
        return taken;
    }

    // ---- what is on the disk ---------------------------------------------------------------------

    /** Registers a file found on disk at startup; removes it if no message offers it. */
    public void found(FileId file, long bytes, boolean isWhole) {
        Offers.Offered offered = offers.get(file);
        if (offered == null) {
            work.add(new FileWork.Remove(file));
        } else if (isWhole) {
            here.put(file, bytes);
        } else {
            downloads.put(file, new Download(file, offered.size(), Math.min(bytes, offered.size())));
        }
    }

    /** Registers, at startup, a file that the user had removed. */
    public void unwanted(FileId file) {
        if (offers.get(file) == null) {
            work.add(new FileWork.Remove(file));
        } else {
            unwanted.add(file);
        }
    }

    /** Called after the disk scan; starts the automatic downloads that are still missing. */
    public void begin(Moment now) {
        offers.all().stream().filter(this::isAutoDownloaded).forEach(offered -> want(offered.file(), now));
    }

    private boolean isAutoDownloaded(Offers.Offered offered) {
        return offered.size() <= context.config.files().each()
                && !isRemoved(offered)
                && !here.containsKey(offered.file())
                && !downloads.containsKey(offered.file())
                && refusal(offered.size()).isEmpty();
    }

    private boolean isRemoved(Offers.Offered offered) {
        return unwanted.contains(offered.file());
    }

    /** Registers a file that the user has uploaded and is about to offer. */
    public void added(FileId file, long size, Moment now) {
        here.put(file, size);
        downloads.remove(file);
        unwanted.remove(file);
        holders.advertise(file);
        holders.changed(file);
    }

    /** Explains why {@code size} more bytes do not fit; empty when they do. */
    public String refusal(long size) {
        long used = here.values().stream().mapToLong(each -> each).sum()
                + downloads.values().stream().mapToLong(each -> each.size).sum();
        long most = context.config.files().total();
        return used + size <= most
                ? ""
                : "files may take " + FileLink.size(most) + " here, and " + FileLink.size(used)
                        + " are taken: start the daemon with a higher --files-total";
    }

    public FileState state(FileId file) {
        Download download = downloads.get(file);
        if (here.containsKey(file)) {
            return new FileState(Kind.HERE, here.get(file), "");
        }
        if (download == null) {
            Offers.Offered offered = offers.get(file);
            return new FileState(offered != null && isRemoved(offered) ? Kind.REMOVED : Kind.OFFERED, 0, "");
        }
        return download.state();
    }

    // ---- messages and user requests --------------------------------------------------------------

    /** Processes the new messages of the current step. */
    public void processStep(Moment now) {
        for (Notice notice : List.copyOf(context.outbox.notices())) {
            if (notice instanceof Notice.ItemAdded added) {
                offered(added.item(), now);
            }
        }
        // After the new offers, because an edit takes over the files of the parts that it deletes.
        if (!withdrawn.isEmpty()) {
            offers.all().stream()
                    .filter(offered -> withdrawn.containsAll(offered.messages().keySet()))
                    .forEach(offered -> holders.reportGone(offered.file()));
            offers.drop(withdrawn::contains).forEach(this::remove);
            withdrawn.clear();
        }
        for (StoreWrite write : context.outbox.writes()) {
            if (write instanceof StoreWrite.FeedDropped dropped) {
                offers.drop(dropped::covers).forEach(this::remove);
            }
        }
    }

    /** Ends the offers of a deleted message with this step. */
    public void withdraw(ConversationItem.Message message) {
        if (message.text().contains(FileLink.SIGN)) {
            withdrawn.add(message.id());
        }
    }

    private void offered(ConversationItem item, Moment now) {

        for (Offers.Offered offered : offers.add(item)) {
            holders.offered(offered, now);
            if (here.containsKey(offered.file())) {
                holders.advertise(offered.file());
            } else if (isAutoDownloaded(offered)) {
                want(offered.file(), now);
            }
        }
    }

    /** Starts or retries a download; returns why that is impossible, or an empty string. */
    public String want(FileId file, Moment now) {
        Offers.Offered offered = offers.get(file);
        if (offered == null) {
            return "no message offers this file any more";
        }
        unwanted.remove(file);
        if (here.containsKey(file)) {
            return "";
        }
        Download download = downloads.get(file);
        if (download == null) {
            String refusal = refusal(offered.size());
            if (!refusal.isEmpty()) {
                return refusal;
            }
            download = new Download(file, offered.size(), 0);
            downloads.put(file, download);
            // An empty file makes the request survive a restart.
            work.add(new FileWork.Write(file, 0, new byte[0]));
        }
        download.clearFailures();
        holders.changed(file);
        next(now);
        return "";
    }

    /** Removes a file at the user's request; returns whether any part of it was here. */
    public boolean forget(FileId file) {
        boolean isThere = here.containsKey(file) || downloads.containsKey(file);
        if (isThere) {
            unwanted.add(file);
            remove(file);
            holders.reportGone(file);
            holders.changed(file);
            work.add(new FileWork.Forget(file));
        }
        return isThere;
    }

    private void remove(FileId file) {
        here.remove(file);
        downloads.remove(file);
        work.add(new FileWork.Remove(file));
    }

    // ---- peers -----------------------------------------------------------------------------------

    public void connected(Connection connection) {
        holders.advertiseAll(connection, here.keySet());
        holders.reportGone(
                connection, offers.all().stream().filter(this::isRemoved).toList());
    }

    public void disconnected(Connection gone, Moment now) {
        for (Download download : downloads.values()) {
            if (gone.equals(download.source)) {
                download.stop();
                holders.changed(download.file);
            }
        }
        next(now);
    }

    /** A peer advertises files. */
    public void advertised(Connection from, Frame.Files advertised, Moment now) {
        holders.said(from, advertised.files(), now);
        next(now);
    }

    /** A peer reports that it no longer has some files. */
    public void gone(Connection from, Frame.FilesGone gone, Moment now) {
        holders.peerRemoved(from, gone.files(), now);
        next(now);
    }

    /** Serves a piece, unless the file was not offered to the peer or the peer has too many requests open. */
    public void asked(Connection from, Frame.PieceAsked asked) {
        long size = here.getOrDefault(asked.file(), 0L);
        boolean mayServe = offers.isFor(asked.file(), from.peer) && asked.offset() < size && from.filesRead < MAX_READS;
        if (mayServe) {
            from.filesRead++;
            work.add(new FileWork.Read(
                    from.id, asked.file(), asked.offset(), (int) Math.min(asked.length(), size - asked.offset())));
        } else {
            context.counters.count("files.refused");
            context.send(from, new Frame.Piece(asked.file(), asked.offset(), new byte[0]));
        }
    }

    /** Sends a piece that was read for a peer; it is empty if the read failed. */
    public void read(long connection, FileId file, long offset, byte[] bytes) {
        connections.get(connection).ifPresent(to -> {
            to.filesRead--;
            context.send(to, new Frame.Piece(file, offset, bytes));
        });
    }

    /** Handles a received piece. */
    public void piece(Connection from, Frame.Piece piece, Moment now) {
        Download download = downloads.get(piece.file());
        if (download == null || !from.equals(download.source)) {
            context.counters.count("files.unasked");
        } else if (download.takes(piece.offset(), piece.bytes().length, now.millis())) {
            work.add(new FileWork.Write(piece.file(), piece.offset(), piece.bytes()));
        } else {
            // The peer no longer has the file, or sent the wrong piece.
            from.files.remove(piece.file());
            download.stop();
        }
        next(now);
    }

    // ---- disk results ----------------------------------------------------------------------------

    /** Reports how many bytes of a file are now on disk. */
    public void written(FileId file, long bytes, Moment now) {
        Download download = downloads.get(file);
        if (download != null && bytes > download.written && bytes <= download.came) {
            download.written = bytes;
            if (now.millis() - download.reportedAtMillis >= PROGRESS_PERIOD_MILLIS) {
                download.reportedAtMillis = now.millis();
                holders.changed(file);
            }
        }
        next(now);
    }

    /** Reports a failed write, and how many bytes of the file are on disk. */
    public void failed(FileId file, long bytes, String reason, Moment now) {
        Download download = downloads.get(file);
        if (download != null) {
            download.from(Math.min(bytes, download.size));
            download.problem = reason;
            download.retryAtMillis = now.millis() + RETRY_MILLIS;
            download.isChecked = false;
            holders.changed(file);
        }
        next(now);
    }

    /** Reports the result of the hash check; on a mismatch the pieces were deleted. */
    public void checked(FileId file, boolean hashMatches, Moment now) {
        Download download = downloads.get(file);
        if (download == null) {
            return;
        }
        if (hashMatches) {
            downloads.remove(file);
            here.put(file, download.size);
            holders.advertise(file);
        } else {
            context.counters.count("files.damaged");
            download.damaged();
        }
        holders.changed(file);
        next(now);
    }

    // ---- scheduling ------------------------------------------------------------------------------

    /** Drops sources that have timed out, and continues the downloads. */
    public void wake(Moment now) {
        for (Download download : downloads.values()) {
            if (now.millis() - SILENCE_MILLIS >= download.waitingSinceMillis() && download.source != null) {
                context.counters.count("files.no-answer");
                download.source.files.remove(download.file);
                download.stop();
                holders.changed(download.file);
            }
            if (!download.problem.isEmpty() && now.millis() >= download.retryAtMillis) {
                download.problem = "";
            }
        }
        next(now);
    }

    public long nextWakeMillis() {
        long next = Long.MAX_VALUE;
        for (Download download : downloads.values()) {
            if (download.source != null && download.waitingSinceMillis() != Long.MAX_VALUE) {
                next = Math.min(next, download.waitingSinceMillis() + SILENCE_MILLIS);
            }
            if (!download.problem.isEmpty()) {
                next = Math.min(next, download.retryAtMillis);
            }
        }
        return next;
    }

    private void next(Moment now) {
        int active = 0;
        for (Download download : downloads.values()) {
            if (!download.problem.isEmpty() || active >= MAX_DOWNLOADS) {
                continue;
            }
            if (download.isComplete()) {
                if (!download.isChecked) {
                    download.isChecked = true;
                    download.stop();
                    work.add(new FileWork.Check(download.file, download.size));
                }
            } else if (download.source != null || findSource(download)) {
                active++;
                ask(download, now);
            }
        }
    }

    private boolean findSource(Download download) {
        for (Connection connection : connections.all()) {
            if (connection.files.contains(download.file) && !download.isSuspect(connection.peer)) {
                download.begin(connection);
                holders.changed(download.file);
                return true;
            }
        }
        return false;
    }

    private void ask(Download download, Moment now) {
        Connection source = java.util.Objects.requireNonNull(download.source);
        for (int length = download.nextLength(); length > 0; length = download.nextLength()) {
            long offset = download.ask(length, now.millis());
            context.send(source, new Frame.PieceAsked(download.file, offset, length));
        }
    }
}
