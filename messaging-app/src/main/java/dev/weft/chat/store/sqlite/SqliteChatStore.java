package dev.weft.chat.store.sqlite;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.store.ChatStore;
import dev.weft.chat.store.RoomStore;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.store.StoredState;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConfig.JournalMode;
import org.sqlite.SQLiteConfig.SynchronousMode;
import org.sqlite.SQLiteOpenMode;

/**
 * Stores the chat in one SQLite file that only its owner may read (write-ahead log; every transaction is synced, except
 * by {@link #writeSoon}). An unreadable store is rejected, never repaired or reset. Not thread-safe.
 */
public final class SqliteChatStore implements ChatStore {
    private static final byte[] LAST_POSITION = new byte[32];
    private static final byte[] FIRST_POSITION = {};

    static {
        Arrays.fill(LAST_POSITION, (byte) 0xff);
    }

    private final Path file;
    private final Sql sql;
    private final NodeId self;
    private final MessageTable messages;
    private final DirectTable directs;
    private final MembershipTable memberships;
    private final PeopleTables people;
    private final EvidenceTable evidence;
    private final RoomTable rooms;
    private final WordsTable words;
    private long lastArrival;
    private long lastTime;

    private SqliteChatStore(Path file, Sql sql, NodeId self) throws SQLException {
        this.file = file;
        this.sql = sql;
        this.self = self;
        this.messages = new MessageTable(sql);
        this.directs = new DirectTable(sql);
        this.memberships = new MembershipTable(sql);
        this.people = new PeopleTables(sql);
        this.evidence = new EvidenceTable(sql);
        this.rooms = new RoomTable(file, sql);
        this.words = new WordsTable(sql);
        this.lastArrival = Schema.metaNumber(sql, "last_arrival");
        this.lastTime = Schema.metaNumber(sql, "last_time");
    }

    /**
     * Opens the store of one chat node, creating the file if needed.
     *
     * @throws StoreException if the file is damaged, is readable by others, or belongs to another program, version,
     *     network or node
     */
    public static SqliteChatStore open(Path file, NetworkId network, NodeId self) {
        StoreFile.prepare(file);
        SQLiteConfig config = new SQLiteConfig();
        config.setJournalMode(JournalMode.WAL);
        config.setSynchronous(SynchronousMode.FULL);
        config.setBusyTimeout(2_000);
        config.setPragma(SQLiteConfig.Pragma.SECURE_DELETE, "true");
        config.setGetGeneratedKeys(false); // else the driver runs a query after every insert
        config.setTempStore(SQLiteConfig.TempStore.MEMORY);
        Sql sql = null;
        try {
            sql = new Sql(config.createConnection("jdbc:sqlite:" + file));
            if (Schema.isEmpty(sql)) {
                Schema.create(sql, network.toString(), self.toString());
            } else {
                Schema.check(file, sql, network.toString(), self.toString());
            }
            SearchIndexMigration.renew(sql);
            Scrubber.runIfDue(sql);
            return new SqliteChatStore(file, sql, self);
        } catch (SQLException | RuntimeException e) {
            Sql.closeQuietly(sql, e);
            throw e instanceof StoreException refused ? refused : StoreErrors.toOpen(file, e);
        }
    }

    public StoredRetention retention() {
        try {
            return StoredRetention.read(sql);
        } catch (SQLException | NumberFormatException e) {
            throw StoreErrors.toOpen(file, e);
        }
    }

    public void keep(StoredRetention said) {
        try {
            said.write(sql);
        } catch (SQLException | NumberFormatException e) {
            throw StoreErrors.toOpen(file, e);
        }
    }

    /** Whether the store passes the checks of {@link #open}, and can be read without any room on the disk. */
    public static boolean isReadable(Path file, NetworkId network, NodeId self) {
        try (SqliteChatStore store = openToRead(file, self)) {
            Schema.check(file, store.sql, network.toString(), self.toString());
            SearchIndexMigration.renew(store.sql);
            StoredState unusedState = store.load();
            return true;
        } catch (SQLException | StoreException e) {
            return false;
        }
    }

    /** Opens a store that {@link #open} or {@link #isReadable} has accepted, without needing any room on the disk. */
    public static SqliteChatStore openToRead(Path file, NodeId self) {
        StoreFile.prepare(file);
        SQLiteConfig config = new SQLiteConfig();
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        // With this lock, SQLite keeps the index of its log in memory and not in a file.
        config.setLockingMode(SQLiteConfig.LockingMode.EXCLUSIVE);
        config.setTempStore(SQLiteConfig.TempStore.MEMORY);
        config.setBusyTimeout(0);
        Sql sql = null;
        try {
            sql = new Sql(config.createConnection("jdbc:sqlite:" + file));
            return new SqliteChatStore(file, sql, self);
        } catch (SQLException | RuntimeException e) {
            Sql.closeQuietly(sql, e);
            throw StoreErrors.toOpen(file, e);
        }
    }

    @Override
    public StoredState load() {
        return ask(() -> new StoredState(
                Schema.metaNumber(sql, "start_number"),
                lastTime,
                lastArrival,
                people.peers(),
                people.members(),
                messages.feeds(),
                directs.open(),
                directs.askable(),
                evidence.heldElsewhere(),
                Schema.preferences(sql),
                people.claims(),
                people.revoked(),
                Schema.ageNote(sql)));
    }

    @Override
    public void write(List<StoreWrite> writes) {
        if (!writes.isEmpty() || sql.isBehind()) {
            write(writes, true);
        }
    }

    @Override
    public void writeSoon(List<StoreWrite> writes) {
        if (!writes.isEmpty()) {
            write(writes, false);
        }
    }

    private void write(List<StoreWrite> writes, boolean isSynced) {
        long arrivalBefore = lastArrival;
        long timeBefore = lastTime;
        List<WordsTable.Text> waitingBefore = words.waiting();
        boolean erases = writes.stream().anyMatch(StoreWrite.Erased.class::isInstance);
        try {
            sql.transaction(isSynced, () -> {
                List<Evidence> lines = new ArrayList<>();
                for (StoreWrite write : writes) {
                    write(write, lines);
                }
                evidence.add(lines);
                if (erases) {
                    words.compact();
                    Scrubber.plan(sql);
                }
                if (writes.isEmpty()) {
                    Schema.touch(sql);
                }
                if (lastArrival != arrivalBefore) {
                    Schema.metaNumber(sql, "last_arrival", lastArrival);
                    Schema.metaNumber(sql, "last_time", lastTime);
                }
            });
        } catch (SQLException e) {
            lastArrival = arrivalBefore;
            lastTime = timeBefore;
            words.restore(waitingBefore);
            throw StoreErrors.toWrite(file, e);
        }
        // Old messages are dropped every few minutes, which is often enough to try again.
        if (erases || writes.stream().anyMatch(StoreWrite.OldDropped.class::isInstance)) {
            Scrubber.runIfDue(sql);
        }
    }

    /** @param lines buffered evidence, flushed before the next write of another kind */
    private void write(StoreWrite write, List<Evidence> lines) throws SQLException {
        if (!(write instanceof StoreWrite.EvidenceAdded)) {
            evidence.add(lines);
            lines.clear();
        }
        switch (write) {
            case StoreWrite.StartNumber start -> Schema.metaNumber(sql, "start_number", start.number());
            case StoreWrite.PeerKnown known -> people.put(known);
            case StoreWrite.MemberKnown known -> people.put(known);
            case StoreWrite.ItemAdded added -> add(added.item());
            case StoreWrite.Erased erased -> erase(erased);
            case StoreWrite.DirectMoved moved -> directs.move(moved);
            case StoreWrite.FeedDropped dropped -> drop(dropped);
            case StoreWrite.Forked forked -> messages.forked(forked);
            case StoreWrite.HeadNamed named -> messages.named(named);
            case StoreWrite.HeldElsewhere elsewhere -> evidence.add(elsewhere);
            case StoreWrite.EvidenceAdded added -> lines.add(added.evidence());
            case StoreWrite.MarkedRead read -> markRead(read);
            case StoreWrite.Flagged flagged -> flag(flagged);
            case StoreWrite.Aged aged -> Schema.ageNote(sql, aged.note());
            case StoreWrite.Preferred preferred -> Schema.preferences(sql, preferred.preferences());
            case StoreWrite.PersonClaimed claimed -> people.put(claimed);
            case StoreWrite.Revoked revoked -> people.put(revoked);
            case StoreWrite.RoomChanged changed -> rooms.add(changed);
            case StoreWrite.OldDropped old -> {
                words.index();
                memberships.dropOld(old.itemsBeforeMillis());
                directs.dropOld(old.itemsBeforeMillis(), old.idsBeforeMillis());
            }
        }
    }

    private void drop(StoreWrite.FeedDropped dropped) throws SQLException {
        words.index();
        messages.drop(dropped.author(), dropped.base());
        evidence.drop(dropped.author(), dropped.base());
        if (dropped.author().equals(self)) {
            evidence.dropHeld(dropped.base());
        }
    }

    private void add(ConversationItem item) throws SQLException {
        if (item.arrival() <= lastArrival) {
            throw new SQLException(item.key() + " does not arrive after " + lastArrival);
        }
        lastArrival = item.arrival();
        lastTime = Math.max(lastTime, item.position().time());
        if (item instanceof ConversationItem.Group group) {
            messages.add(group);
            words.add(group.arrival(), group.text());
        } else if (item instanceof ConversationItem.Direct direct) {
            directs.add(direct);
            words.add(direct.arrival(), direct.message().text());
        } else if (item instanceof ConversationItem.Membership membership) {
            memberships.add(membership);
        }
    }

    private void erase(StoreWrite.Erased erased) throws SQLException {
        Optional<ConversationItem> item = item(erased.id());
        if (item.isPresent()) {
            words.replace(item.get().arrival(), erased.text());
        }
        evidence.dropFiles(erased.id());
        if (erased.id() instanceof MessageId.Group group) {
            messages.erase(group, erased.text(), erased.wire());
        } else {
            directs.erase((MessageId.Direct) erased.id(), erased.text(), erased.wire());
        }
    }

    private void flag(StoreWrite.Flagged flagged) throws SQLException {
        if (flagged.id() instanceof MessageId.Group group) {
            messages.flag(group, flagged.isUnread());
        } else {
            directs.flag((MessageId.Direct) flagged.id(), flagged.isUnread());
        }
    }

    private void markRead(StoreWrite.MarkedRead read) throws SQLException {
        if (read.scope().kind() != Scope.Kind.DIRECT) {
            messages.markRead(null, read.upTo());
        }
        if (read.scope().kind() != Scope.Kind.GROUP) {
            directs.markRead(read.scope().peer(), read.upTo());
        }
    }

    @Override
    public Optional<Entry> entry(NodeId author, long sequence) {
        return ask(() -> messages.find(new MessageId.Group(author, sequence)).map(ConversationItem.Group::entry));
    }

    @Override
    public List<Entry> entries(NodeId author, long first, long last, int maximum) {
        return ask(() -> messages.entries(author, first, last, maximum));
    }

    @Override
    public OptionalLong firstStoredSince(NodeId author, long wallMillis) {
        return ask(() -> messages.firstStoredSince(author, wallMillis));
    }

    @Override
    public Optional<StoredDirect> direct(MessageId.Direct id) {
        return ask(() -> directs.findAny(id));
    }

    @Override
    public Optional<ConversationItem> item(MessageId id) {
        return id instanceof MessageId.Group group
                ? ask(() -> messages.find(group).map(item -> item))
                : ask(() -> directs.find((MessageId.Direct) id).map(item -> item));
    }

    @Override
    public List<ConversationItem.Direct> directsBetween(MessageId.Direct low, MessageId.Direct high, int limit) {
        return ask(() -> directs.between(low, high, limit));
    }

    @Override
    public Page conversation(Scope scope, @Nullable Position before, @Nullable Position after, int limit) {
        boolean isForward = before == null && after != null;
        byte[] low = after == null ? FIRST_POSITION : Columns.position(after);
        byte[] from = isForward ? low : before == null ? LAST_POSITION : Columns.position(before);
        List<ConversationItem> items = ask(() -> {
            List<ConversationItem> found = new ArrayList<>();
            if (scope.kind() != Scope.Kind.DIRECT) {
                found.addAll(messages.beside(null, from, isForward, limit + 1));
                found.addAll(memberships.beside(null, from, isForward, limit + 1));
            }
            if (scope.kind() != Scope.Kind.GROUP) {
                found.addAll(directs.beside(scope.peer(), from, isForward, limit + 1));
            }
            return found;
        });
        items.removeIf(item -> Arrays.compareUnsigned(Columns.position(item.position()), low) <= 0);
        return Page.of(items, isForward, limit);
    }

    @Override
    public List<ConversationItem> arrivedAfter(long arrival, int limit) {
        return ask(() -> {
            List<ConversationItem> found = new ArrayList<>(messages.arrivedAfter(arrival, limit));
            found.addAll(directs.arrivedAfter(arrival, limit));
            found.addAll(memberships.arrivedAfter(arrival, limit));
            found.sort(Comparator.comparingLong(ConversationItem::arrival));
            return List.copyOf(found.subList(0, Math.min(limit, found.size())));
        });
    }

    @Override
    public List<ConversationItem> search(String typed, @Nullable Position before, int limit) {
        byte[] from = before == null ? LAST_POSITION : Columns.position(before);
        String match = SearchWords.match(typed);
        if (match.isEmpty()) {
            return List.of();
        }
        return ask(() -> {
            words.prepareSearch();
            List<ConversationItem> found = new ArrayList<>(messages.search(match, from, limit));
            found.addAll(directs.search(match, from, limit));
            found.sort(Collections.reverseOrder(Comparator.comparing(ConversationItem::position)));
            return List.copyOf(found.subList(0, Math.min(limit, found.size())));
        });
    }

    @Override
    public List<Evidence> evidence(MessageId message) {
        return ask(() -> evidence.of(message));
    }

    @Override
    public List<StoreWrite.HeldElsewhere> heldElsewhere(long sequence) {
        return ask(() -> evidence.heldElsewhere(sequence));
    }

    @Override
    public List<ConversationItem.Membership> memberships(long fromMillis, long toMillis, int limit) {
        return ask(() -> memberships.between(fromMillis, toMillis, limit));
    }

    @Override
    public Unread unread() {
        return ask(() -> new Unread(messages.unread(), directs.unread(false), directs.unread(true)));
    }

    @Override
    public List<ConversationItem> containing(List<String> parts, int limit) {
        return ask(() -> newest(messages.containing(parts, limit), directs.containing(parts, limit), limit));
    }

    @Override
    public List<ConversationItem.Message> newestUnread(int limit) {
        return ask(() -> newest(messages.newestUnread(limit), directs.newestUnread(limit), limit));
    }

    private static <T extends ConversationItem> List<T> newest(
            List<? extends T> some, List<? extends T> others, int limit) {
        List<T> found = new ArrayList<>(some);
        found.addAll(others);
        found.sort(Comparator.comparing(ConversationItem::position));
        return List.copyOf(found.subList(Math.max(0, found.size() - limit), found.size()));
    }

    @Override
    public Optional<Position> firstUnread(Scope scope) {
        return ask(() -> {
            Optional<Position> toAll =
                    scope.kind() == Scope.Kind.DIRECT ? Optional.empty() : messages.firstUnread(null);
            Optional<Position> toOne =
                    scope.kind() == Scope.Kind.GROUP ? Optional.empty() : directs.firstUnread(scope.peer());
            return Stream.of(toAll, toOne).flatMap(Optional::stream).min(Comparator.naturalOrder());
        });
    }

    @Override
    public RoomStore rooms() {
        return rooms;
    }

    private interface Query<T> {
        T answer() throws SQLException;
    }

    private <T> T ask(Query<T> query) {
        try {
            return query.answer();
        } catch (SQLException | IllegalArgumentException e) {
            throw StoreErrors.toAnswer(file, e);
        }
    }

    /** Simulates a disk of limited size, for tests. */
    public void limitPages(long pages) throws SQLException {
        sql.execute("PRAGMA max_page_count = " + pages);
    }

    @Override
    public void close() {
        try {
            sql.close();
        } catch (SQLException e) {
            throw new StoreException("cannot close " + file + ": " + e.getMessage(), e);
        }
    }
}
