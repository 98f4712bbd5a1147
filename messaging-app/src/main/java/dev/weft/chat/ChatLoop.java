package dev.weft.chat;

import dev.weft.chat.agent.AgentException;
import dev.weft.chat.agent.AgentListener;
import dev.weft.chat.agent.AgentView;
import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.core.ChatCore;
import dev.weft.chat.core.Roster;
import dev.weft.chat.core.step.ChatConfig;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.files.FileFolder;
import dev.weft.chat.files.FileWorker;
import dev.weft.chat.store.sqlite.SqliteChatStore;
import dev.weft.chat.store.sqlite.StoredRetention;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.time.Backoff;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The owner thread: handles connections, agent updates and front-end inquiries, one at a time. */
final class ChatLoop implements AgentListener {
    static final int MAX_COMMANDS = 1_000;
    /** How long an inquiry waits for a chat that is just starting. */
    static final long STARTING_MILLIS = 6_000;

    private static final Logger LOG = LoggerFactory.getLogger(ChatLoop.class);
    private static final long TURN_MILLIS = 1_000;
    private static final long POSTPONED_MILLIS = 100;
    private static final long FIRST_RETRY_MILLIS = 500;
    private static final long LONGEST_RETRY_MILLIS = 10_000;
    private static final long STOP_MILLIS = 5_000;

    private final ChatSettings settings;
    private final StateFolder folder;
    private final ChatIdentity identity;
    private final Crypto crypto;
    private final RandomGenerator random = Entropy.secure();
    private final MemberMapper roles;
    private final FileFolder files;
    private final BlockingQueue<Command> commands = new ArrayBlockingQueue<>(MAX_COMMANDS);
    private final Thread thread = new Thread(this::run, "weft-chat");
    private List<Asked<?>> postponed = new ArrayList<>();
    private volatile boolean stopping;
    private boolean over;
    private volatile @Nullable Session session;
    private volatile @Nullable ChatListener listener;
    private @Nullable AgentView agentView;
    private String agentProblem = AgentException.NOT_ASKED;
    private String announceProblem = "";
    private String sessionProblem = "waiting for the agent to report which network this machine is in";
    private final Counts counts = new Counts();
    private final Failures failures = new Failures();
    private @Nullable ReadOnlySession readOnly;
    private long retryAtMillis;
    private final Backoff backoff = new Backoff(FIRST_RETRY_MILLIS, LONGEST_RETRY_MILLIS);

    ChatLoop(ChatSettings settings, StateFolder folder, ChatIdentity identity, Crypto crypto) {
        this.settings = settings;
        this.folder = folder;
        this.identity = identity;
        this.crypto = crypto;
        this.roles = new MemberMapper(crypto);
        this.files = folder.files(settings.leftFree());
    }

    /** Opens an existing store first, so that an unusable one is reported immediately. */
    void start() {
        folder.network().ifPresent(this::openFirst);
        thread.start();
    }

    /** A sound store that cannot be written is read, and tried again, as if the disk had filled up after the start. */
    private void openFirst(NetworkId network) {
        try {
            open(network);
        } catch (StoreException e) {
            if (!SqliteChatStore.isReadable(folder.store(), network, identity.chatId())) {
                throw e;
            }
            failed(e);
        }
    }

    void listen(ChatListener newListener) {
        listener = newListener;
    }

    /** A task for the owner thread; it is always either run or refused. */
    private interface Command {
        void run();

        default void refuse(ChatException why) {}
    }

    /** A pending inquiry. */
    private final class Asked<T> implements Command {
        private final Inquiry<T> inquiry;
        private final CompletableFuture<T> answer = new CompletableFuture<>();
        private final long deadlineMillis = Clock.system().monotonicMillis() + STARTING_MILLIS;

        Asked(Inquiry<T> inquiry) {
            this.inquiry = inquiry;
        }

        @Override
        public void run() {
            answer(this);
        }

        @Override
        public void refuse(ChatException why) {
            answer.completeExceptionally(why);
        }
    }

    <T> CompletableFuture<T> ask(Inquiry<T> inquiry) {
        Asked<T> asked = new Asked<>(inquiry);
        if (!submit(asked)) {
            asked.refuse(new ChatException("the chat is overloaded or shutting down; try again"));
        }
        return asked.answer;
    }

    FileFolder files() {
        return files;
    }

    @Override
    public void members(AgentView view) {
        if (!submit(() -> applyView(view))) {
            // The link then starts over, so that the list does not stay out of date.
            throw new ChatException("the chat is overloaded or shutting down");
        }
    }

    @Override
    public void unreachable(String cause) {
        submit(() -> {
            agentProblem = cause;
            inSession(now -> now.roster(roster()));
        });
    }

    /** The members as last reported. */
    private Roster roster() {
        AgentView last = agentView;
        return new Roster(
                agentProblem.isEmpty(),
                last == null ? List.of() : roles.roster(last).members());
    }

    @Override
    public void announced(String problem) {
        submit(() -> announceProblem = problem);
    }

    private boolean submit(Command command) {
        boolean accepted;
        synchronized (commands) {
            accepted = !over && commands.offer(command);
        }
        Session current = session;
        if (current != null) {
            current.network().wakeUp();
            LockSupport.unpark(thread);
        }
        return accepted;
    }

    void stop() {
        stopping = true;
        submit(() -> {});
        try {
            thread.join(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Leaves no caller waiting, even after a fatal error such as running out of memory. */
    private void run() {
        try {
            work();
            inSession(Session::close);
            endReadOnly();
        } finally {
            refuseAll(new ChatException(stopping ? "the chat is shutting down" : "the chat broke down: see its log"));
        }
    }

    private void work() {
        while (!stopping) {
            try {
                turn();
            } catch (InterruptedException e) {
                stopping = true;
            } catch (IOException | RuntimeException e) {
                failed(e);
            }
        }
    }

    /** Returns when the chat has stopped on its own; never after a requested stop. */
    void awaitBreakdown() throws InterruptedException {
        thread.join();
        if (stopping) {
            new CountDownLatch(1).await();
        }
    }

    /** Refuses all pending commands and accepts no new ones. */
    private void refuseAll(ChatException why) {
        List<Command> left = new ArrayList<>(postponed);
        synchronized (commands) {
            over = true;
            commands.drainTo(left);
        }
        left.forEach(command -> command.refuse(why));
    }

    private void turn() throws IOException, InterruptedException {
        Session current = session;
        Command command;
        if (current == null) {
            // This may fail, and a command that had been taken by then would be neither run nor refused.
            reopen();
            command = commands.poll(POSTPONED_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            ChatListener frontEnd = listener;
            if (commands.isEmpty() && (frontEnd == null || !frontEnd.isWatched())) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(current.pauseMillis()));
            }
            current.await(!commands.isEmpty() ? 0 : postponed.isEmpty() ? TURN_MILLIS : POSTPONED_MILLIS);
            current.turn();
            command = commands.poll();
        }
        for (int taken = 1; command != null; taken++) {
            command.run();
            command = taken < MAX_COMMANDS ? commands.poll() : null;
        }
        List<Asked<?>> again = postponed;
        postponed = new ArrayList<>();
        again.forEach(this::answer);
        // All input and inquiries of this turn are written to disk together.
        inSession(Session::carryOut);
        // The local display need not wait for the disk; reports to peers must.
        notifyFrontEnds();
        inSession(Session::wake);
        notifyFrontEnds();
    }

    private <T> void answer(Asked<T> asked) {
        Session current = session;
        if (current == null) {
            answerReadOnly(asked);
            return;
        }
        try {
            T value = asked.inquiry.answer(access(current));
            // The inquiry's changes reach the disk before the caller gets its answer.
            current.promise(() -> asked.answer.complete(value), asked::refuse);
        } catch (ChatRefusedException e) {
            if (e.reason() == ChatRefusedException.Reason.STARTING
                    && Clock.system().monotonicMillis() < asked.deadlineMillis) {
                postponed.add(asked);
            } else {
                asked.answer.completeExceptionally(e);
            }
        } catch (StoreException e) {
            asked.refuse(notStored(e));
            failed(e);
        } catch (RuntimeException e) {
            asked.answer.completeExceptionally(e);
        } catch (Error e) {
            asked.answer.completeExceptionally(e);
            throw e;
        }
    }

    private <T> void answerReadOnly(Asked<T> asked) {
        ChatException refusal = new ChatException(sessionProblem);
        try {
            folder.network()
                    .flatMap(network -> readOnly(network).answer(asked.inquiry, () -> state(null)))
                    .ifPresent(asked.answer::complete);
        } catch (StoreException | UncheckedIOException e) {
            refusal.addSuppressed(e);
        } catch (RuntimeException e) {
            asked.answer.completeExceptionally(e);
        } finally {
            // This does nothing if it was answered.
            asked.refuse(refusal);
        }
    }

    private ReadOnlySession readOnly(NetworkId network) {
        if (readOnly == null) {
            SqliteChatStore opened = SqliteChatStore.openToRead(folder.store(), identity.chatId());
            readOnly = new ReadOnlySession(opened, store -> {
                ChatCore core = new ChatCore(
                        Session.keeping(config(network), opened),
                        identity,
                        crypto,
                        random,
                        store,
                        Clock.system().now());
                try {
                    Session.loadFiles(core, files);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }

                return core;
            });
        }
        return readOnly;
    }

    private void endReadOnly() {
        ReadOnlySession ended = readOnly;
        readOnly = null;
        if (ended != null) {
            ended.close();
        }
    }

    private ChatAccess access(Session current) {
        return new ChatAccess(current.core(), current.store(), Clock.system().now(), () -> state(current));
    }

    private DaemonState state(@Nullable Session current) {
        return DaemonState.of(
                agentView,
                folder.network().orElseThrow(),
                agentProblem.isEmpty() ? announceProblem : agentProblem,
                current == null ? null : current.network(),
                current == null
                        ? "The chat can neither send nor receive. The cause: " + sessionProblem
                        : failures.warning(Clock.system().monotonicMillis()),
                counts.with(current));
    }

    private void applyView(AgentView view) {
        NetworkId own = folder.network().orElse(null);
        if (own == null) {
            folder.network(view.network());
            open(view.network());
        } else if (!own.equals(view.network())) {
            agentProblem = "the agent is in network " + view.network() + ", and this chat belongs to " + own
                    + ": name another state folder with --state";
            inSession(now -> now.roster(new Roster(false, List.of())));
            return;
        }
        agentView = view;
        agentProblem = "";
        inSession(now -> applyView(now, view));
    }

    private void applyView(Session to, AgentView view) {
        to.roster(roster());
        to.peers(
                roles.peers(view),
                view.self().map(self -> self.addresses()).orElse(List.of()),
                view.self().map(self -> self.incarnation()).orElse(0L));
    }

    private void inSession(Consumer<Session> task) {
        Session current = session;
        if (current != null) {
            task.accept(current);
        }
    }

    private ChatConfig config(NetworkId network) {
        return ChatConfig.defaults(network).withFiles(settings.files());
    }

    private void open(NetworkId network) {
        endReadOnly();
        try {
            FileWorker worker =
                    new FileWorker(files, result -> submit(() -> inSession(now -> now.applyFileResult(result))));
            StoredRetention said = new StoredRetention(settings.keptPerAuthor(), settings.keptDays());
            Session opened = Session.begin(
                    folder.store(), config(network), said, identity, crypto, random, settings.port(), files, worker);
            session = opened;
            LOG.atInfo()
                    .setMessage("chat.began")
                    .addKeyValue("chat", identity.chatId())
                    .addKeyValue("network", network)
                    .addKeyValue("start", opened.core().startNumber())
                    .log();
        } catch (IOException e) {
            throw new ChatException("cannot prepare connections: " + e.getMessage(), e);
        }
    }

    private void reopen() {
        Optional<NetworkId> network =
                Clock.system().monotonicMillis() < retryAtMillis ? Optional.empty() : folder.network();
        if (network.isEmpty()) {
            return;
        }
        open(network.get());
        backoff.reset();
        AgentView view = agentView;
        if (view != null) {
            inSession(now -> applyView(now, view));
        }
        reloadFrontEnds();
    }

    private void reloadFrontEnds() {
        ChatListener frontEnd = listener;
        if (frontEnd != null) {
            frontEnd.restarted();
        }
    }

    private static ChatException notStored(StoreException cause) {
        return new ChatException("not stored, so nothing was sent: " + cause.getMessage(), cause);
    }

    /** The in-memory state may be ahead of the disk, so the next session starts from the disk. */
    private void failed(Exception e) {
        sessionProblem = e instanceof StoreException || e instanceof ChatException
                ? String.valueOf(e.getMessage())
                : "the chat failed and is restarting: " + e;
        if (e instanceof StoreException) {
            counts.storeFailed();
            LOG.atError()
                    .setMessage("store.failed")
                    .addKeyValue("reason", sessionProblem)
                    .log();
        } else {
            LOG.error("chat.failed", e);
        }
        Session broken = session;
        session = null;
        if (broken != null) {
            counts.keep(broken);
            failures.add(sessionProblem, Clock.system().monotonicMillis());
            reloadFrontEnds();
            broken.breakPromises(
                    e instanceof StoreException cause ? notStored(cause) : new ChatException(sessionProblem));
        }
        retryAtMillis = Clock.system().monotonicMillis() + backoff.next();
        if (broken != null) {
            try {
                broken.close();
            } catch (StoreException closing) {
                LOG.warn("store.close-failed", closing);
            }
        }
    }

    private void notifyFrontEnds() {
        Session current = session;
        ChatListener frontEnd = listener;
        if (current == null) {
            return;
        }
        List<Notice> notices = current.takeNotices();
        if (frontEnd != null && !notices.isEmpty()) {
            frontEnd.happened(notices, access(current));
        }
    }
}
